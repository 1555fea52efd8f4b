package io.rvi.bench.report.internal.review;

import static io.rvi.bench.report.internal.review.Judgement.fails;
import static io.rvi.bench.report.internal.review.Judgement.meets;
import static io.rvi.bench.report.internal.review.Judgement.undecided;

import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.report.internal.review.Estimates.Modelled;
import io.rvi.bench.report.internal.review.Judgement.Change;
import io.rvi.bench.result.CitedFigure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Judges a design's times against limits. A time admits a design if it is reliable and its whole
 * interval is within the limit. It rejects one only if it is also unpooled and comes from the
 * reader's own run of that very design. The model decides nothing.
 */
record TimeRules(Evidence evidence, Candidate design) {
  Rule p99() {
    Optional<Reading> measured = evidence.latencies(Percentile.P99).of(design);
    Rule rule =
        measured
            .map(this::measuredP99)
            .or(() -> evidence.modelled(design).map(this::modelledP99))
            .orElseGet(() -> missing("Its p99 was not measured in this scenario.", latencyGap()));
    double tripMs = design.cell().replicas() > 1 ? evidence.roundTripMs : 0;
    double fsyncMs = design.syncs() ? evidence.setup.fsyncMs() : 0;
    // Where a measurement is lower, its hardware was a little faster than the reader's.
    return tripMs + fsyncMs > 0 ? rule.below(tripMs + fsyncMs, tooFar(tripMs, fsyncMs)) : rule;
  }

  private static Judgement tooFar(double tripMs, double fsyncMs) {
    List<String> parts = new ArrayList<>();
    if (tripMs > 0) {
      parts.add("a round trip of " + Words.ms(tripMs));
    }
    if (fsyncMs > 0) {
      parts.add("an fsync of " + Words.ms(fsyncMs));
    }
    return fails(
            Sentence.of(
                "In theory, every write waits for "
                    + Sentence.names(parts.stream())
                    + ", which exceeds the p99 limit."))
        .or(
            Change.looserLimit(
                "Only faster hardware or a p99 limit above "
                    + Words.ms(Words.rough(tripMs + fsyncMs))
                    + " could admit ",
                "."));
  }

  private Change latencyGap() {
    Gaps gaps = new Gaps(evidence.library, design);
    if (evidence.setup.fsyncMs() > 0 && design.syncs()) {
      return gaps.ownLatency();
    }
    if (evidence.setup.scenario() == Scenario.THREE_ZONES) {
      return evidence.roundTripMs > 0 ? gaps.ownLatency() : gaps.zones();
    }
    return evidence.roundTripMs > 0
        ? gaps.distance(evidence.roundTripMs)
        : gaps.oneSite(Subject.LATENCY);
  }

  private Rule measuredP99(Reading p99) {
    Change own = new Gaps(evidence.library, design).ownLatency();
    if (!p99.hasValue()) {
      return missing("It missed the offered rate, so it has no p99.", own);
    }
    boolean isBorrowed = !design.is(p99.cell());
    List<String> doubts = p99.doubts();
    if (!Figures.hasInterval(p99.figure())) {
      doubts.add("no interval");
    }
    List<String> weaknesses = new ArrayList<>();
    if (p99.isPooled()) {
      weaknesses.add("is pooled");
    }
    if (isBorrowed) {
      weaknesses.add("was measured at min ISR " + p99.cell().minInSync());
    }
    Sentence statement =
        evidence
            .library
            .cite(p99, p99.text())
            .between(
                "Its measured p99 of ",
                (Figures.hasInterval(p99.figure()) ? " (" + p99.figure().shortInterval() + ")" : "")
                    + (p99.load().isEmpty() ? "" : " at " + p99.load()));
    return limit(
        new Time(p99.source(), p99.figure(), "p99", statement, doubts, weaknesses),
        own,
        own,
        matched(p99));
  }

  /** Says if wider windows changed a p99, because they are a setting that the reader can choose. */
  private Sentence matched(Reading p99) {
    return evidence
        .secondLatencies(Network.Kind.DISTANCE, Percentile.P99)
        .of(design)
        .filter(one -> one.source().equals(p99.source()) && one.hasValue())
        .filter(one -> Figures.high(one.figure()) < Figures.low(p99.figure()))
        .map(
            one ->
                evidence
                    .library
                    .cite(one, one.text())
                    .between(" With matched windows it was ", "."))
        .orElseGet(Sentence::new);
  }

  private Rule modelledP99(Modelled model) {
    String statement =
        "Its modelled p99 of "
            + model.text(Percentile.P99)
            + " ("
            + model.error(Percentile.P99)
            + ")";
    String estimate = " the limit, but is only an estimate.";
    Rule rule = missing(statement + " is over" + estimate, latencyGap());
    String end = model.estimate().atLeast() ? " is only a lower bound." : " is within" + estimate;
    return rule.from(
        Words.rough(model.ms(Percentile.P99)),
        undecided(Sentence.of(statement + end)).or(latencyGap()));
  }

  Rule stall() {
    Gaps gaps = new Gaps(evidence.library, design);
    Scenario scenario = evidence.setup.scenario();
    if (new FailureRules(evidence, design).crashes().at(1).status() == Judgement.Status.FAILS) {
      return new Rule(Judgement.SILENT)
          .from(Rule.ANY_LIMIT, fails(Sentence.of("One crash stops its writes.")));
    }
    boolean isZoned = scenario == Scenario.THREE_ZONES;
    Change nearby = isZoned ? gaps.zones() : gaps.oneSite(Subject.STALLS);
    Change gap = evidence.stalls.wantsDistance() ? gaps.ownStalls() : nearby;
    Optional<Reading> found = evidence.longestStall(design);
    if (found.isEmpty()) {
      return missing("Its stalls were not measured.", gap);
    }
    Reading longest = found.get();
    List<String> doubts = longest.doubts();
    if (longest.isThin()) {
      doubts.add("only " + Words.trials(longest.figure().forks()));
    }
    if (!evidence.stalls.applies(longest)) {
      doubts.add("measured " + evidence.stalls.place(longest));
    }
    // A reader who runs Kafka would otherwise expect these stalls of a cluster with default timers.
    String usual =
        design.cell().backend().equals("kafka")
            ? "; Kafka's default is " + Limits.KAFKA_TIMEOUT
            : "";
    boolean isCrash = isZoned && !Stalls.isOfZones(longest);
    Sentence statement =
        evidence
            .library
            .cite(longest, longest.text())
            .between(
                "Its longest measured stall of ",
                (isCrash ? " after a crash" : "")
                    + Stalls.detection(longest).map(text -> " (" + text + usual + ")").orElse(""));
    Rule rule =
        limit(
            new Time(longest.source(), longest.figure(), "stall", statement, doubts, List.of()),
            doubts.isEmpty() ? gaps.shorterDetection(scenario, longest) : gap,
            isZoned ? gaps.ownZones() : gaps.ownStalls(),
            new Sentence());
    if (isCrash) {
      evidence.zoneLosses.of(design).ifPresent(zone -> withhold(rule, longest, statement, zone));
    }
    return rule;
  }

  /** A crash is milder than a zone loss, so it admits no limit that a zone loss has exceeded. */
  private void withhold(Rule rule, Reading crash, Sentence statement, Reading zone) {
    double high = Figures.high(crash.figure());
    Judgement pass = rule.at(high);
    boolean isBounded = !zone.figure().atLeast();
    if (pass.status() != Judgement.Status.MEETS || (isBounded && zone.value() <= high)) {
      return;
    }
    Sentence reason =
        statement
            .between("", " is within the limit")
            .append(
                evidence
                    .library
                    .cite(zone, zone.text())
                    .between(", but a zone loss stalled it for ", "."));
    rule.from(
        high,
        undecided(reason)
            .or(new Gaps(evidence.library, design).shorterDetection(Scenario.THREE_ZONES, zone)));
    if (isBounded) {
      rule.from(zone.value(), pass);
    }
  }

  /**
   * A measured time.
   *
   * @param statement the subject of a sentence
   * @param doubts why it can decide nothing
   * @param weaknesses why it cannot reject a design, each as a predicate
   */
  record Time(
      Source source,
      CitedFigure figure,
      String name,
      Sentence statement,
      List<String> doubts,
      List<String> weaknesses) {
    /** The clause that ends the statement that it is within a limit; may be empty. */
    String reservation() {
      return doubts.isEmpty() && !weaknesses.isEmpty()
          ? ", although it " + Sentence.names(weaknesses.stream())
          : Words.unreliable(doubts);
    }
  }

  /**
   * The remedy and the remark accompany every answer but a pass.
   *
   * @param check accompanies a time that may come from other hardware
   */
  static Rule limit(Time time, Change remedy, Change check, Sentence remark) {
    double low = Figures.low(time.figure());
    double high = Figures.high(time.figure());
    boolean isBounded = !time.figure().atLeast();
    List<Change> changes = new ArrayList<>(List.of(remedy));
    if (time.doubts().isEmpty() && isBounded) {
      String limit = " would meet a " + time.name() + " limit of " + Words.ms(Words.roundUp(high));
      changes.add(0, Change.looserLimit("", limit + "."));
    }
    String doubts = Words.unreliable(time.doubts());
    List<String> weaknesses = new ArrayList<>(time.weaknesses());
    Optional<String> hardware = otherHardware(time.source());
    hardware.ifPresent(weaknesses::add);
    if (hardware.isPresent() && !changes.contains(check)) {
      changes.add(check);
    }
    String excuse =
        doubts.isEmpty() && !weaknesses.isEmpty()
            ? ", but it " + Sentence.names(weaknesses.stream())
            : doubts;
    Judgement over =
        new Judgement(
            excuse.isEmpty() ? Judgement.Status.FAILS : Judgement.Status.UNDECIDED,
            time.statement().between("", " is over the limit" + excuse + ".").append(remark),
            changes);
    String unclear = isBounded ? " may be on either side of the limit." : " is only a lower bound.";
    Rule rule =
        new Rule(Judgement.SILENT)
            .from(Rule.ANY_LIMIT, over)
            .from(
                low,
                new Judgement(
                    Judgement.Status.UNDECIDED,
                    time.statement().between("", unclear).append(remark),
                    changes));

    Sentence within =
        time.statement().between("", " is within the limit" + time.reservation() + ".");
    Judgement pass = time.source().isPublished() ? meets(within).or(check) : meets(within);
    return isBounded
        ? rule.from(high, doubts.isEmpty() ? pass : undecided(within).or(remedy))
        : rule;
  }

  /** Why a source's times may not be those of the reader's machines, as a predicate. */
  private static Optional<String> otherHardware(Source source) {
    return switch (source.origin()) {
      case OWN -> Optional.empty();
      case PUBLISHED -> Optional.of("does not come from your machines");
      case REPORTED -> Optional.of("holds only for this run's machine");
    };
  }

  static Rule missing(String reason, Change gap) {
    return new Rule(Judgement.SILENT).from(Rule.ANY_LIMIT, undecided(Sentence.of(reason)).or(gap));
  }
}
