package io.rvi.bench.internal.experiments.latency.report;

import io.rvi.api.Flush;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.Replication;
import io.rvi.bench.internal.analysis.Floors;
import io.rvi.bench.internal.document.Sentence;
import io.rvi.bench.internal.report.Figures;
import io.rvi.bench.internal.report.Outline;
import io.rvi.bench.internal.report.Outline.Rank;
import io.rvi.bench.internal.report.RatioTable;
import io.rvi.bench.internal.report.Readings;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.load.floor.FloorSpec;
import io.rvi.bench.result.CitedFigure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** States the paired ratios of the configuration that a report leads with. */
record RatioAnswers(ReportData data, Outline outline) {
  void add(Readings medians) {
    List<Row> rows = medians.rows();
    Row first = rows.get(0);
    List<Sentence> backends = new ArrayList<>();
    for (Row row : rows) {
      find(row.cell(), LatencyRatios.P50_AGAINST + first.backend())
          .ifPresent(ratio -> backends.add(ratio.between("", " for " + row.backend())));
    }
    if (!backends.isEmpty()) {
      outline.finding(
          Rank.HEADLINE,
          Sentence.list(backends)
              .between(
                  "Measured in turns with "
                      + medians.replicas()
                      + ", median latency relative to "
                      + first.backend()
                      + " was ",
                  ""));
    }
    FloorSpec all =
        Floors.of(
            Replication.IN_SYNC_SET,
            first.replicas(),
            Flush.valueOf(first.flush().toUpperCase(Locale.ROOT)),
            first.recordBytes());
    List<Sentence> rules = new ArrayList<>();
    find(all.name(), LatencyRatios.AGAINST_MAJORITY)
        .ifPresent(ratio -> rules.add(ratio.between("", " on direct links")));
    find(Floors.jitterName(all), LatencyRatios.AGAINST_MAJORITY)
        .ifPresent(ratio -> rules.add(ratio.between("", " on links with 0.5 ms and jitter")));
    if (!rules.isEmpty()) {
      outline.finding(
          Rank.MAJOR,
          Sentence.list(rules)
              .between(
                  "With the same minimal code, the median wait for all "
                      + first.replicas()
                      + " replicas relative to a majority was ",
                  ""));
    }
  }

  private Optional<Sentence> find(String cell, String metric) {
    return data.book()
        .matching(
            LatencyRatios.RATIO,
            Pattern.quote(metric) + "(" + Pattern.quote(RatioTable.WITHIN_RUN) + ")?")
        .filter(ratio -> ratio.id().cell().equals(cell))
        .findFirst()
        .map(ratio -> words(ratio, ratio.id().metric().equals(metric) ? "" : " within one run"));
  }

  private static Sentence words(CitedFigure ratio, String kind) {
    return new Sentence()
        .show(ratio, ratio.shortText())
        .say(
            " ("
                + (Figures.hasInterval(ratio) ? ratio.shortInterval() + kind : "no interval")
                + ")");
  }
}
