package io.rvi.bench.review;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.model.Sizing;
import io.rvi.bench.model.Survival;
import io.rvi.bench.model.Survival.PowerLoss;
import io.rvi.bench.model.Survival.ZoneLoss;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.Subject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The evidence that trials give for a sizing, the cluster size that a review derives from theory.
 * Trials on any hardware can confirm or veto the sizing, but cannot change it.
 *
 * <p>Some trials are too weak to decide:
 *
 * <ul>
 *   <li>A measured number of survived failures rules out nothing if it is only a lower bound, has a
 *       warning mark, or is affected by a problem in its run.
 *   <li>A power-loss trial confirms nothing if the log could not be read back. With three or more
 *       replicas, only the event {@code acker-last} confirms that records survive a power loss on
 *       one machine. In that event, all replicas go down, and the last to fail loses power.
 *   <li>No trial covers the loss of a zone plus one more machine, and older zone trials cover at
 *       most three replicas.
 * </ul>
 *
 * <p>The terminal and {@code review.md} name every design that lost records in the reader's own
 * runs, or in violation of its guarantees. The appendix names every backend that lost records.
 */
final class Evidence {
  private final Library library;
  private final Sizing sizing;
  private final Map<String, List<Sentence>> confirmed = new LinkedHashMap<>();
  private final List<String> byTheory = new ArrayList<>();
  private final Set<Subject> missing = EnumSet.noneOf(Subject.class);
  private final List<Sentence> vetoes = new ArrayList<>();
  private final Set<Source> used = new HashSet<>();

  Evidence(Library library, Sizing sizing, Survival wanted) {
    this.library = library;
    this.sizing = sizing;
    if (!sizing.survives(wanted)) {
      Sizing least = Sizing.smallest(sizing.protocol(), wanted).orElseThrow();
      vetoes.add(
          Sentence.of(
              ("no listed design survives these failures, which take " + Words.size(least))
                  + (least.fsync() ? ", with fsync." : ".")));
    }
    checkSafety();
    if (wanted.losesZone()) {
      checkZone(wanted);
    }
    if (wanted.crashes() > 0) {
      checkCrashes(wanted.crashes());
    }
    if (wanted.disks() > 0) {
      IntFunction<String> words = count -> Figures.count(count, "disk loss", "disk losses");
      confirm(
          "disk losses",
          Subject.FAILURE_COUNTS,
          reaching(library.diskLosses(), wanted.disks(), words),
          one ->
              words.apply(one.count()) + (one.outage().isEmpty() ? "" : " (" + one.outage() + ")"));
    }
    if (wanted.powerLoss() != PowerLoss.NONE) {
      DurabilityEvent event = event(sizing, wanted);
      List<MeasuredFigure> kept =
          ofSize(library.read(Subject.POWER_LOSSES, event.label() + ".lost")).stream()
              .filter(
                  one -> Family.syncs(one.cell()) && one.count() == 0 && one.flaw(event).isEmpty())
              .toList();
      confirm("power loss", Subject.POWER_LOSSES, kept, one -> "power loss");
    }
  }

  /**
   * Returns the hardest trial for the required power loss. The trial for a power loss of one
   * machine needs at least three replicas.
   */
  static DurabilityEvent event(Sizing sizing, Survival wanted) {
    return wanted.powerLoss() == PowerLoss.ONE && sizing.replicas() >= 3
        ? DurabilityEvent.ACKER_LAST
        : DurabilityEvent.ALL;
  }

  private void checkSafety() {
    Predicate<Cell> isAsSafe =
        cell -> Family.hasSize(cell, sizing) && (Family.syncs(cell) || !sizing.fsync());
    library.losses.stream()
        .filter(loss -> !loss.isExcused() && isAsSafe.test(loss.reading().cell()))
        .forEach(loss -> veto(loss.reading().source(), loss.sentence()));
    for (Source source : library.sources) {
      source
          .unsafe()
          .filter(isAsSafe)
          .forEach(
              cell ->
                  veto(
                      source,
                      Sentence.of(
                          Words.design(cell)
                              + " violated a safety guarantee in "
                              + source.key()
                              + ".")));
    }
  }

  private void checkCrashes(int crashes) {
    IntFunction<String> words = count -> Figures.count(count, "crash", "crashes");
    // Use the trials that crash whole machines only if they had at least as many coordinators
    // (ZooKeeper servers or Kafka controllers) as the sizing. With fewer coordinators, writes would
    // stop after too few crashes.
    List<MeasuredFigure> machines =
        Layouts.zooKeeperServers(sizing.replicas()) >= sizing.coordinators()
            ? reaching(library.machineCrashes(), crashes, words)
            : List.of();
    List<MeasuredFigure> all = new ArrayList<>(machines);
    all.addAll(reaching(library.crashes(), crashes, words));
    confirm(
        "crashes",
        Subject.FAILURE_COUNTS,
        all,
        one -> words.apply(one.count()) + spared(!machines.contains(one)));
  }

  private void checkZone(Survival wanted) {
    // Trials cover only the loss of one zone out of three, so any other zone requirement rests on
    // theory.
    if (wanted.zoneLoss() == ZoneLoss.ZONE_AND_CRASH
        || !Sizing.placement(sizing.machines(), wanted.zones())
            .equals(Sizing.placement(sizing.machines(), Layouts.ZONES))) {
      byTheory.add("zone loss");
      return;
    }
    List<MeasuredFigure> survived = new ArrayList<>();
    for (MeasuredFigure worst :
        ofSize(
            library.read(Subject.ZONES, "zone-loss.worst").filter(MeasuredFigure::lostWholeZone))) {
      if (!worst.figure().atLeast()) {
        worst.sibling("records.lost").filter(one -> one.count() == 0).ifPresent(survived::add);
      } else if (worst.figure().marks().isEmpty()) {
        veto(
            worst.source(),
            worst
                .cite("stopped writing")
                .between(
                    Words.design(worst.cell()) + " ",
                    " when a zone was lost in " + worst.source().key() + "."));
      }
    }
    confirm(
        "zone loss",
        Subject.ZONES,
        survived,
        one ->
            "a zone"
                + spared(
                    one.cell().has(Cell.Trait.CONTROLLERS)
                        || !one.source().settings().text("zookeeper").orElse("own").equals("own")));
  }

  private String spared(boolean wereSpared) {
    return wereSpared && sizing.coordinators() > 0 ? " (" + Words.CONTROLLERS_UP + ")" : "";
  }

  /**
   * Returns the readings whose count is at least {@code needed}. A lower count vetoes the sizing,
   * unless it is only a lower bound or is in doubt.
   */
  private List<MeasuredFigure> reaching(
      Stream<MeasuredFigure> counts, int needed, IntFunction<String> words) {
    List<MeasuredFigure> all = ofSize(counts);
    for (MeasuredFigure one : all) {
      if (one.count() < needed && !one.figure().atLeast() && one.doubts().isEmpty()) {
        veto(
            one.source(),
            one.cite(words.apply(one.count()))
                .between(
                    Words.design(one.cell()) + " survived only ",
                    " in " + one.source().key() + "."));
      }
    }
    return all.stream().filter(one -> one.count() >= needed).toList();
  }

  /**
   * Returns the readings that match the sizing, best match first. Readings with and without fsync
   * are included, because only power losses depend on fsync.
   */
  private List<MeasuredFigure> ofSize(Stream<MeasuredFigure> readings) {
    return readings
        .filter(one -> one.hasValue() && Family.hasSize(one.cell(), sizing))
        .sorted(
            Comparator.comparing((MeasuredFigure one) -> Family.syncs(one.cell()) != sizing.fsync())
                .thenComparing(one -> !Family.of(sizing).isProduct(one.cell())))
        .toList();
  }

  private void confirm(
      String failure,
      Subject subject,
      List<MeasuredFigure> trials,
      Function<MeasuredFigure, String> words) {
    if (trials.isEmpty()) {
      byTheory.add(failure);
      missing.add(subject);
      return;
    }
    trials.forEach(one -> used.add(one.source()));
    MeasuredFigure first = trials.get(0);
    String where = Family.of(sizing) == Family.RAFT ? "" : " on " + Words.backend(first.cell());
    confirmed
        .computeIfAbsent(where, absent -> new ArrayList<>())
        .add(first.cite(words.apply(first)));
  }

  private void veto(Source source, Sentence reason) {
    used.add(source);
    vetoes.add(reason);
  }

  Optional<Sentence> veto() {
    return vetoes.stream().findFirst();
  }

  /** Returns the subjects for which further experiments could confirm more of the sizing. */
  Set<Subject> missing() {
    return missing;
  }

  boolean uses(Source source) {
    return used.contains(source);
  }

  Sentence summary() {
    if (!vetoes.isEmpty()) {
      return new Sentence().tag("Ruled out:", "fails").say(" ").append(vetoes.get(0));
    }
    if (confirmed.isEmpty()) {
      return Sentence.of("by theory");
    }
    Sentence all = new Sentence();
    confirmed.forEach(
        (where, failures) -> {
          Sentence list = new Sentence();
          failures.forEach(one -> list.separate(", ").append(one));
          all.separate(";").append(list.between(where + ": ", ""));
        });
    return all.between(
        "measured", byTheory.isEmpty() ? "" : "; by theory: " + String.join(", ", byTheory));
  }
}
