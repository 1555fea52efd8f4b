package io.rvi.bench.report.internal.review;

import static io.rvi.bench.report.internal.review.Judgement.fails;
import static io.rvi.bench.report.internal.review.Judgement.meets;
import static io.rvi.bench.report.internal.review.Judgement.undecided;

import io.rvi.bench.analysis.internal.Predictions;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DurabilityEvent;
import io.rvi.bench.experiment.DurabilityEvent.Promise;
import io.rvi.bench.model.Tolerance;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.report.internal.review.Judgement.Change;
import io.rvi.bench.report.internal.review.Judgement.Status;
import io.rvi.bench.report.internal.review.Stalls.Lost;
import io.rvi.bench.result.Validity;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Judges which failures a design survives. These results hold on any hardware. Theory can reject a
 * design, but only a measurement can admit one.
 */
record FailureRules(Evidence evidence, Candidate design) {
  /** What no requirement can make up for. */
  Judgement standing() {
    for (Source source : evidence.library.sources) {
      if (source.isUnsafe(design::failsLike)) {
        String run = source.standing().citation();
        return fails(Sentence.of("It violated a safety guarantee in " + run + "."));
      }
    }
    return evidence.library.sources.stream()
            .anyMatch(source -> source.standing().validity() == Validity.INVALID)
        ? undecided(Sentence.of("The run is INVALID."))
        : Judgement.SILENT;
  }

  Optional<Tolerance> theory() {
    return Optional.of(design.cell()).filter(Cell::declaresProtocol).map(Predictions::tolerance);
  }

  Rule crashes() {
    Rule rule =
        counted(
            Judgement.SILENT,
            evidence.crashes.of(design),
            theory().map(Tolerance::writesResume),
            Words::crashes,
            "",
            Optional.of(new Gaps(evidence.library, design).oneSite(Subject.FAILURE_COUNTS)));
    // Writes that resumed after every kill show one crash survived, although nothing counted them.
    boolean resumed =
        evidence.stalls(Lost.LEADER).of(design).isPresent()
            && evidence.longestStall(design).filter(one -> !one.figure().atLeast()).isPresent();
    return resumed && rule.at(1).status() == Status.UNDECIDED
        ? rule.below(2, meets(Sentence.of("Its writes resumed after every crash of one node.")))
        : rule;
  }

  Rule diskLosses() {
    Optional<Integer> theory = theory().map(Tolerance::permanentLoss);
    Gaps gaps = new Gaps(evidence.library, design);
    // The trait describes the backend of the run's time, which may since have learnt to read disks.
    boolean isMeasurable = gaps.isDeployed() || !design.cell().has(Cell.Trait.NO_OFFLINE_READING);
    Optional<Reading> measured = evidence.diskLosses.of(design);
    Optional<Reading> lost = measured.flatMap(FailureRules::lostAtRestart);
    Rule rule =
        counted(
            theory.equals(Optional.of(0))
                ? Judgement.SILENT.or(wouldRuleOut("a disk loss"))
                : Judgement.SILENT,
            measured.filter(unused -> lost.isEmpty()),
            theory,
            Words::diskLosses,
            measured.filter(FailureRules::staysOffline).isPresent()
                ? ", but service did not return"
                : "",
            Optional.of(gaps.oneSite(Subject.FAILURE_COUNTS)).filter(unused -> isMeasurable));
    if (lost.isEmpty()) {
      return rule;
    }
    int count = measured.orElseThrow().count();
    String when = " when it restarted after " + Words.diskLosses(count) + ".";
    return rule.from(
        Math.max(1, count),
        fails(cite(lost.get(), Words.records(lost.get().count())).between("It lost ", when)));
  }

  /** The records, if any, that were on a disk but not in the log of the restarted cluster. */
  static Optional<Reading> lostAtRestart(Reading diskLosses) {
    return diskLosses.sibling("permanent-loss.lost").filter(one -> one.count() > 0);
  }

  /** Whether the disks that were left had every record, but no trial served them. */
  static boolean staysOffline(Reading diskLosses) {
    return lostAtRestart(diskLosses).isEmpty()
        && diskLosses.sibling("permanent-loss.served").filter(one -> one.count() == 0).isPresent();
  }

  /** An empty gap means that no run can measure the count. */
  private Rule counted(
      Judgement unasked,
      Optional<Reading> measured,
      Optional<Integer> theory,
      IntFunction<String> words,
      String reservation,
      Optional<Change> gap) {
    Rule rule = new Rule(unasked);
    String lack = gap.isPresent() ? "was not measured." : "rvi cannot measure on it.";
    Judgement open =
        undecided(
            Sentence.of(
                theory
                    .map(count -> "In theory it survives " + words.apply(count) + ", which " + lack)
                    .orElse("Whether it survives " + words.apply(1) + " was not measured.")));
    rule.from(1, gap.map(open::or).orElse(open));
    theory.ifPresent(
        count ->
            rule.from(
                count + 1,
                fails(
                    Sentence.of(
                        "In theory it survives "
                            + (count == 0 ? "" : "only ")
                            + words.apply(count)
                            + "."))));
    if (measured.isEmpty()) {
      return rule;
    }
    int count = measured.get().count();
    Sentence figure = cite(measured.get(), words.apply(count));
    Judgement survived = meets(figure.between("It survived ", reservation + "."));
    List<String> caveats = measured.get().caveats();
    if (!caveats.isEmpty()) {
      // Only theory can reject a design whose count is in doubt.
      Judgement doubted =
          undecided(
              figure.between(
                  "Its measured tolerance of ", " is too low" + Words.unreliable(caveats) + "."));
      Judgement unclear = gap.map(doubted::or).orElse(doubted);
      theory.ifPresentOrElse(most -> rule.below(most + 1, unclear), () -> rule.from(1, unclear));
      return rule.below(count + 1, survived);
    }
    // A trial that ended before the cluster failed says nothing about higher counts.
    return measured.get().figure().atLeast()
        ? rule.below(count + 1, survived)
        : rule.from(1, survived)
            .from(
                count + 1,
                fails(figure.between(count == 0 ? "It survived " : "It survived only ", ".")));
  }

  /** Whether theory expects writes to continue without the largest third of the replicas. */
  Optional<Boolean> survivesZoneInTheory() {
    return theory().map(one -> one.writesResume() >= (design.cell().replicas() + 2) / 3);
  }

  /** The acknowledged records that the zone trials lost; empty if they could not be read back. */
  static Optional<Reading> lostRecords(Reading zoneLoss) {
    return zoneLoss.sibling("records.lost");
  }

  Rule zone() {
    return new Rule(Judgement.SILENT).from(1, zoneLoss());
  }

  private Judgement zoneLoss() {
    Optional<Reading> worst = evidence.zoneLosses.of(design);
    Optional<Reading> lost = worst.flatMap(FailureRules::lostRecords);
    if (lost.isPresent() && lost.get().count() > 0) {
      return fails(
          cite(lost.get(), Words.records(lost.get().count()))
              .between("It lost ", " in the zone trials."));
    }
    if (lost.isPresent() && !worst.orElseThrow().figure().atLeast()) {
      return meets(
          Sentence.of("It survived a zone loss in " + Words.trials(worst.get().figure().forks()))
              .append(cite(lost.get(), "no record").between(" and lost ", ".")));
    }
    if (survivesZoneInTheory().equals(Optional.of(false))) {
      return fails(Sentence.of("In theory, losing a zone stops its writes."));
    }
    String reason =
        worst.isEmpty()
            ? "A zone loss was not measured."
            : worst.get().figure().atLeast()
                ? "In some zone loss, writes had not resumed when the trial ended."
                : "Its records could not be read back after the zone trials.";
    return undecided(Sentence.of(reason)).or(new Gaps(evidence.library, design).zones());
  }

  Rule power() {
    Judgement one = powerLoss(DurabilityEvent.ACKER_WITH_LAGGARDS);
    Judgement all = powerLoss(DurabilityEvent.ALL);
    Judgement unasked = Judgement.SILENT;
    if (one.status() == Status.FAILS) {
      unasked = unasked.or(wouldRuleOut(Words.powerLoss(DurabilityEvent.ACKER_WITH_LAGGARDS)));
    }
    if (all.status() == Status.FAILS) {
      Change warning = wouldRuleOut(Words.powerLoss(DurabilityEvent.ALL));
      unasked = unasked.or(warning);
      one = one.status() == Status.FAILS ? one : one.or(warning);
    }
    return new Rule(unasked).from(Need.ONE_NODE, one).from(Need.ALL_NODES, all);
  }

  /** The event that tests a power loss. Below three replicas, none can lag. */
  DurabilityEvent event(DurabilityEvent wanted) {
    if (wanted.appliesTo(design.cell())) {
      return wanted;
    }
    return design.cell().replicas() == 1 ? DurabilityEvent.ALL : DurabilityEvent.LEADER;
  }

  boolean mayLose(DurabilityEvent event) {
    // With min ISR 1 the leader may acknowledge alone, so its own power loss is enough.
    boolean mayBeAlone = design.usesInSyncSet() && design.cell().minInSync() == 1;
    // A run that tested the event knows a product's recovery, which older bundles did not declare.
    Cell cell = evidence.powerLosses(event).of(design).map(Reading::cell).orElse(design.cell());
    return event.promise(cell) != Promise.KEPT || (mayBeAlone && !design.syncs());
  }

  /**
   * Without fsync, one node's power loss depends on a product's recovery, not just its protocol.
   */
  boolean hasTheory(DurabilityEvent event) {
    return design.syncs() || mayLose(event) || !design.cell().has(Cell.Trait.EXTERNAL);
  }

  /** Whether writes stopped until the replica with the records returned, in some trial. */
  static boolean waited(Reading lost, DurabilityEvent event) {
    return lost.sibling(event.label() + ".resumed.with-intact")
        .filter(one -> one.count() > 0)
        .isPresent();
  }

  /** Whether some trial did not serve every record again, so that no loss is not yet survival. */
  static boolean isUnread(Reading lost, DurabilityEvent event) {
    int trials = lost.sibling(event.label() + ".trials").map(Reading::count).orElse(0);
    return lost.sibling(event.label() + ".unavailable").filter(one -> one.count() > 0).isPresent()
        || lost.sibling(event.label() + ".served").filter(one -> one.count() < trials).isPresent();
  }

  /** Whether a design without fsync had nothing left to lose in any trial. */
  boolean erasedNothing(Reading lost, DurabilityEvent event) {
    return !design.syncs()
        && lost.sibling(event.label() + ".erasing").filter(one -> one.count() == 0).isPresent();
  }

  /** Such as {@code 5 trials}; empty if the bundle does not count them. */
  static Optional<String> trials(Reading lost, DurabilityEvent event) {
    return lost.sibling(event.label() + ".trials").map(one -> Words.trials(one.count()));
  }

  private Judgement powerLoss(DurabilityEvent wanted) {
    DurabilityEvent event = event(wanted);
    String failure = Words.powerLoss(event);
    Optional<Reading> lost = evidence.powerLosses(event).of(design);
    String when =
        " in " + lost.flatMap(one -> trials(one, event)).orElse("trials") + " of " + failure;
    if (lost.isPresent() && lost.get().count() > 0) {
      return fails(
          cite(lost.get(), Words.records(lost.get().count())).between("It lost ", when + "."));
    }
    // Trials without a loss do not make a design safe that acknowledges before it syncs.
    if (mayLose(event)) {
      return fails(Sentence.of("In theory, it can lose acknowledged records to " + failure + "."));
    }
    boolean isUnread = lost.filter(one -> isUnread(one, event)).isPresent();
    if (lost.isPresent() && !isUnread && !erasedNothing(lost.get(), event)) {
      String wait = waited(lost.get(), event) ? ", but stopped until that leader returned." : ".";
      return meets(cite(lost.get(), "no record").between("It lost ", when + wait));
    }
    String reason;
    if (isUnread) {
      reason = "Its whole log could not be read back after " + failure + ".";
    } else if (lost.isPresent()) {
      reason = "Its power losses came after write-back, so they tested nothing.";
    } else if (hasTheory(event)) {
      reason = "In theory it survives " + failure + ", which was not measured.";
    } else {
      reason = "No run tested it against " + failure + ".";
    }
    return undecided(Sentence.of(reason)).or(new Gaps(evidence.library, design).powerLoss(event));
  }

  private static Change wouldRuleOut(String failure) {
    return new Change(
        Change.Kind.HARDER_FAILURE, "Having to survive " + failure + " would rule out ", ".", "");
  }

  private Sentence cite(Reading reading, String text) {
    return evidence.library.cite(reading, text);
  }
}
