package io.rvi.bench.report;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Digits;
import io.rvi.bench.figure.LimitRule;
import io.rvi.bench.figure.UnitScale;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The limit that the user set for the p99, and the words for how each design stands to it. */
record P99Limit(Duration limit) {
  /** What a cell of the table says of one design. */
  enum Verdict {
    MET("met"),
    MISSED("missed"),
    TOO_CLOSE("too close to tell"),
    /** The interval is on one side, but the {@link LimitRule} does not let the figure decide. */
    PROBABLY_MET("probably met"),
    PROBABLY_MISSED("probably missed"),
    NOT_JUDGED("not judged");

    final String words;

    Verdict(String words) {
      this.words = words;
    }
  }

  /** Such as {@code p99 limit of 15 ms}. */
  String name() {
    return "p99 limit of " + Digits.plain(in("ms")) + " ms";
  }

  double in(String unit) {
    return limit.toNanos() / UnitScale.factor(unit, "ns").orElseThrow();
  }

  Verdict judge(Reading p99) {
    if (p99.median().filter(this::rulesOut).isPresent()) {
      return Verdict.MISSED;
    }
    CitedFigure figure = p99.figure();
    LimitRule rule =
        LimitRule.ofP99(
            figure,
            p99.run().doubts(figure).isEmpty(),
            p99.run().figures().pooling(List.of(figure)).isPresent(),
            p99.run().sample(figure));
    if (!p99.isCitable() || !(Figures.hasInterval(figure) || rule.canReject())) {
      return Verdict.NOT_JUDGED;
    }
    if (LimitRule.isAbove(figure, in(figure.unit()))) {
      return rule.canReject() ? Verdict.MISSED : Verdict.PROBABLY_MISSED;
    }
    if (figure.atLeast()) {
      return Verdict.NOT_JUDGED;
    }
    if (LimitRule.isWithin(figure, in(figure.unit()))) {
      return rule.canAdmit() ? Verdict.MET : Verdict.PROBABLY_MET;
    }
    return Verdict.TOO_CLOSE;
  }

  private boolean rulesOut(Reading median) {
    CitedFigure figure = median.figure();
    boolean isBeyondDoubt = median.isCitable() && median.run().doubts(figure).isEmpty();
    return LimitRule.ofMedian(figure, isBeyondDoubt).canReject()
        && LimitRule.isAbove(figure, in(figure.unit()));
  }

  /** Explains the verdicts on those of the readings that the limit applies to. */
  String definition(List<Reading> readings) {
    Set<Verdict> verdicts =
        readings.stream()
            .filter(one -> one.metric().hasLimit())
            .map(this::judge)
            .collect(Collectors.toSet());
    if (verdicts.isEmpty()) {
      return "There is no p99 to judge against the " + name() + ".";
    }
    return TableConditions.sentences(
        Stream.of(
            verdicts.stream().anyMatch(one -> one != Verdict.NOT_JUDGED)
                ? "The limit is met or missed if the p99's whole interval is on one side of it, and missed if the median's is above it."
                : "",
            verdicts.contains(Verdict.PROBABLY_MET) || verdicts.contains(Verdict.PROBABLY_MISSED)
                ? "\"Probably\" means that the p99 needs caution, or that one slow cluster may have"
                    + " decided it."
                : "",
            verdicts.contains(Verdict.NOT_JUDGED)
                ? "Only a citable p99 with an interval is judged against the limit."
                : ""));
  }
}
