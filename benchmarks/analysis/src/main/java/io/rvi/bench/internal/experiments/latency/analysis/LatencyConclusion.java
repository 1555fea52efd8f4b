package io.rvi.bench.internal.experiments.latency.analysis;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.internal.Floors;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.Replication;
import io.rvi.bench.load.floor.FloorSpec;
import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.Contrast;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.MetricByBackend;
import io.rvi.bench.report.internal.Outline;
import io.rvi.bench.report.internal.Outline.Cause;
import io.rvi.bench.report.internal.Outline.Topic;
import io.rvi.bench.report.internal.RatioTable;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.result.CitedFigure;
import io.rvi.spi.ReplicationProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Concludes which backend is slower, and whether its acknowledgement rule explains that. */
record LatencyConclusion(ReportData data, Outline outline) {
  /** Medians that are closer than this count as equal. */
  private static final double DIFFERENT = 1.1;

  void add(MetricByBackend medians) {
    String under =
        " with " + medians.replicas() + " and " + ConditionsText.flush(medians.rows().get(0));
    Optional<Contrast> split = Contrast.of(medians, DIFFERENT);
    if (split.isEmpty()) {
      List<Sentence> ratios = clearRatios(medians);
      String opening =
          medians.all().size() == 1 || !ratios.isEmpty() || hasDistinctExtremes(medians)
              ? "Median append latency" + under + " is"
              : "No backend is clearly slower" + under + ":";
      Sentence words = medians.statement(opening, "cluster");
      ratios.forEach(words::append);
      Sentence evidence = new Sentence();
      rules(medians).ifPresent(ratio -> evidence.append(rulesInWords(ratio).between("; ", "")));
      outline.conclude(Topic.LATENCY, Cause.NONE, words, evidence);
      return;
    }

    Contrast contrast = split.get();
    Sentence claim =
        Sentence.of(
            contrast.high().subject("appends", "append")
                + "more slowly than "
                + contrast.low().names()
                + under);
    Sentence words = medians.values().between(": ", medians.limits("cluster"));
    if (medians.all().size() == 2) {
      ratio(
              medians.rows().get(1).cell(),
              LatencyRatios.P50_AGAINST + medians.rows().get(0).backend())
          .ifPresent(
              ratio ->
                  words.append(
                      inWords(ratio)
                          .between(
                              "; paired, " + medians.rows().get(1).backend() + " takes ",
                              " as long")));
    }
    Cause cause = explain(medians, contrast, words);
    outline.conclude(Topic.LATENCY, cause, claim, words);
  }

  /**
   * A paired ratio can be clear although the host's noise makes both medians' intervals overlap.
   */
  private List<Sentence> clearRatios(MetricByBackend medians) {
    List<Sentence> clear = new ArrayList<>();
    for (Row over : medians.rows()) {
      for (Row under : medians.rows()) {
        ratio(over.cell(), LatencyRatios.P50_AGAINST + under.backend())
            .filter(one -> Figures.low(one) >= DIFFERENT || Figures.high(one) <= 1 / DIFFERENT)
            .map(
                one ->
                    inWords(one)
                        .between(
                            "; " + over.backend() + " takes ", " as long as " + under.backend()))
            .ifPresent(clear::add);
      }
    }
    return clear;
  }

  private static boolean hasDistinctExtremes(MetricByBackend medians) {
    List<CitedFigure> all = medians.all().stream().map(MetricByBackend.Reading::figure).toList();
    return all.stream().mapToDouble(Figures::low).max().orElseThrow()
        >= DIFFERENT * all.stream().mapToDouble(Figures::high).min().orElseThrow();
  }

  /** Appends the evidence for the cause that it returns. */
  private Cause explain(MetricByBackend medians, Contrast contrast, Sentence words) {
    Cause byDesign = contrast.cause(ReplicationProtocol.IN_SYNC_SET);
    if (byDesign == Cause.IMPLEMENTATION || byDesign == Cause.SETTINGS) {
      return byDesign;
    }

    Row slow = contrast.high().rows().get(0);
    Optional<CitedFigure> rules = rules(medians);
    if (rules.isPresent() && data.protocol(slow.backend()) != ReplicationProtocol.UNDECLARED) {
      CitedFigure ratio = rules.get();
      words.append(rulesInWords(ratio).between("; ", ""));
      // The rule is the cause if it explains over half of the gap, on a logarithmic scale.
      double half = Math.sqrt(contrast.gap());
      boolean waitsForAll = data.usesInSyncSet(slow.backend());
      double least = waitsForAll ? Figures.low(ratio) : 1 / Figures.high(ratio);
      double most = waitsForAll ? Figures.high(ratio) : 1 / Figures.low(ratio);
      return least > half ? Cause.PROTOCOL : most < half ? Cause.IMPLEMENTATION : Cause.UNKNOWN;
    }

    MetricByBackend single =
        MetricByBackend.of(
            data,
            LatencyReporter.NAME,
            LatencyReporter.P50,
            row ->
                row.replicas() == 1
                    && row.flush().equals(slow.flush())
                    && row.recordBytes() == slow.recordBytes());
    boolean persists =
        single.all().stream().allMatch(one -> Figures.hasInterval(one.figure()))
            && Contrast.of(single, Math.sqrt(contrast.gap()))
                .filter(alone -> alone.high().backends().equals(contrast.high().backends()))
                .isPresent();
    if (persists && slow.replicas() > 1) {
      words.append(
          single
              .values()
              .between("; one replica, which replicates nothing, shows the gap too: ", ""));
    }
    return persists ? Cause.IMPLEMENTATION : Cause.UNKNOWN;
  }

  /** The baseline's latency when it waits for all replicas over that for a majority. */
  private Optional<CitedFigure> rules(MetricByBackend medians) {
    Row row = medians.rows().get(0);
    FloorSpec all =
        Floors.of(
            Replication.IN_SYNC_SET,
            row.replicas(),
            Flush.valueOf(row.flush().toUpperCase(Locale.ROOT)),
            row.recordBytes());
    return ratio(all.name(), LatencyRatios.AGAINST_MAJORITY)
        .or(() -> ratio(Floors.delayedName(all), LatencyRatios.AGAINST_MAJORITY))
        .filter(Figures::hasInterval);
  }

  private Sentence rulesInWords(CitedFigure ratio) {
    boolean isDelayed = !new ConditionsText(data).linkDelay().isEmpty();
    String jitter = isDelayed ? Floors.CHOSEN_JITTER : Floors.OWN_JITTER;
    return inWords(ratio)
        .between(
            "in a minimal implementation of both rules, waiting for all replicas takes ",
            " as long as waiting for a majority (" + jitter + ")");
  }

  /** Searches, because a backend's name need not make a valid id. */
  private Optional<CitedFigure> ratio(String cell, String metric) {
    return Stream.of(metric, metric + RatioTable.WITHIN_RUN)
        .flatMap(name -> data.book().matching(LatencyRatios.RATIO, Pattern.quote(name)))
        .filter(one -> one.id().cell().equals(cell) && one.value() != null)
        .findFirst();
  }

  private static Sentence inWords(CitedFigure ratio) {
    String kind = ratio.id().metric().endsWith(RatioTable.WITHIN_RUN) ? " within one run" : "";
    return new Sentence()
        .show(ratio)
        .say(Figures.hasInterval(ratio) ? " (" + ratio.shortInterval() + kind + ")" : "");
  }
}
