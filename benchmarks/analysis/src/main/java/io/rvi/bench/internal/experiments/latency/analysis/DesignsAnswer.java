package io.rvi.bench.internal.experiments.latency.analysis;

import io.rvi.bench.analysis.internal.LoadLevel;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.report.internal.CellName;
import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.Outline;
import io.rvi.bench.report.internal.Outline.Cause;
import io.rvi.bench.report.internal.Outline.Topic;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.document.BarPlot;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.stats.Comparison;
import io.rvi.bench.stats.Interval;
import io.rvi.spi.ReplicationProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the latency of the designs that people deploy: a majority with fsync, and an in-sync set
 * with a min ISR above 1 without it. They differ in two things, so the finding names no cause.
 */
record DesignsAnswer(ReportData data, Outline outline) {
  private static final String NO_FSYNC = "none";

  void add() {
    data.table().rows().stream()
        .filter(row -> data.protocol(row.backend()) == ReplicationProtocol.MAJORITY)
        .filter(row -> !row.flush().equals(NO_FSYNC) && !rivals(row).isEmpty())
        .min(ReportData.PREFERRED)
        .ifPresent(this::add);
  }

  /** The in-sync sets without fsync that this cell was paired with. */
  private List<Row> rivals(Row majority) {
    return peers(majority)
        .filter(row -> data.usesInSyncSet(row.backend()) && row.flush().equals(NO_FSYNC))
        .filter(row -> CellName.of(row).minInSync() > 1)
        .filter(row -> ratio(LoadLevel.BASE, majority, row).isPresent())
        .toList();
  }

  private Stream<Row> peers(Row of) {
    return data.table().rows().stream()
        .filter(row -> row.replicas() == of.replicas() && row.recordBytes() == of.recordBytes());
  }

  /** Empty if another min ISR of that backend is the divisor. */
  private Optional<CitedFigure> ratio(LoadLevel level, Row over, Row under) {
    return LatencyIds.paired(data.book(), new LatencyIds(level).ratio(over, under))
        .filter(ratio -> data.meanings().basis(ratio).subject().cells().contains(under.cell()));
  }

  private void add(Row majority) {
    Sentence finding = new Sentence();
    for (LoadLevel level : LoadLevel.values()) {
      List<Sentence> parts = new ArrayList<>();
      for (Row rival : rivals(majority)) {
        ratio(level, majority, rival).ifPresent(ratio -> parts.add(comparison(ratio, rival)));
      }
      if (!parts.isEmpty()) {
        String rate = LatencyAnswers.rate(data, level);
        String subject =
            majority.backend() + " with fsync and " + majority.replicas() + " replicas";
        finding
            .say(
                finding.isEmpty()
                    ? "At " + rate + ", " + subject + " is "
                    : "; at " + rate + " it is ")
            .append(Sentence.list(parts));
      }
    }
    finding.say(
        ". These designs differ in both backend and flush class, so no ratio has a single cause");
    outline.conclude(Topic.LATENCY, Cause.NONE, finding);
    Sentence withCosts = new Sentence().append(finding);
    Stream.of(LoadLevel.values()).forEach(level -> withCosts.append(fsyncCosts(majority, level)));
    ConditionsText setup = new ConditionsText(data);
    outline.answer(
        Topic.LATENCY,
        "How does a majority with fsync compare with an in-sync set without?",
        setup.chart(
            "latency-of-designs",
            withCosts,
            "Median append latency by design",
            plot(majority),
            "cluster",
            ConditionsText.join(setup.workload(), setup.linkDelay(), setup.oneJvm())));
  }

  private Sentence comparison(CitedFigure ratio, Row rival) {
    return withInterval(ratio)
        .between(relation(ratio) + " " + data.name(rival) + " without fsync (median ", ")");
  }

  /** Only an interval across repetitions can rank two designs. */
  private static String relation(CitedFigure ratio) {
    if (!hasIntervalAcrossRepetitions(ratio)) {
      return "not ranked against";
    }
    Interval interval = new Interval(Figures.low(ratio), Figures.value(ratio), Figures.high(ratio));
    // A verdict depends on the interval and the band alone.
    return switch (new Comparison(interval, Comparison.DEFAULT_BAND, 0).verdict()) {
      case SLOWER -> "slower than";
      case FASTER -> "faster than";
      case EQUIVALENT -> "within 10% of";
      case INCONCLUSIVE -> "not clearly different from";
    };
  }

  private Sentence fsyncCosts(Row majority, LoadLevel level) {
    List<Sentence> parts = new ArrayList<>();
    for (Row row : peers(majority).filter(one -> one.flush().equals(majority.flush())).toList()) {
      LatencyIds.paired(data.book(), new LatencyIds(level).fsyncCost(row.cell()))
          .ifPresent(cost -> parts.add(new Sentence().show(cost).say(" to " + data.name(row))));
    }
    return Sentence.list(parts)
        .between(". At " + LatencyAnswers.rate(data, level) + ", fsync alone adds ", "");
  }

  private static Sentence withInterval(CitedFigure figure) {
    boolean isAcross = hasIntervalAcrossRepetitions(figure);
    return new Sentence()
        .show(figure)
        .say(
            ", "
                + (isAcross ? figure.shortInterval() : Figures.sample(List.of(figure), "cluster")));
  }

  private static boolean hasIntervalAcrossRepetitions(CitedFigure paired) {
    return Figures.hasInterval(paired) && paired.forks() > 1;
  }

  private BarPlot plot(Row majority) {
    BarPlot plot = new BarPlot(data.backends(), "ms");
    for (LoadLevel level : LoadLevel.values()) {
      for (Row row : peers(majority).toList()) {
        String name =
            ConditionsText.join(row.backend(), data.minIsr(row), ConditionsText.flush(row));
        data.book()
            .find(new LatencyIds(level).percentile(row.cell(), 0.5))
            .filter(median -> median.value() != null)
            .ifPresent(
                median -> plot.add(LatencyAnswers.rate(data, level), row.backend(), name, median));
      }
    }
    return plot;
  }
}
