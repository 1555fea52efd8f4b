package io.rvi.bench.internal.experiments.distance.analysis;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.internal.experiments.distance.analysis.Design.Percentile;
import io.rvi.bench.report.internal.RatioTable;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a bundle's figures of the distance experiment by design, distance and percentile. */
public record DistanceIndex(ReportData data) {
  /** The distances at which some design has a median, those between all nodes first. */
  public List<Distance> distances() {
    Duration follower = durations(Distance.FOLLOWER_KEY).findFirst().orElse(Duration.ZERO);
    return Distance.selected(durations(Distance.KEY).toList(), follower).stream()
        .filter(distance -> candidates().anyMatch(design -> hasMedian(design, distance)))
        .toList();
  }

  private Stream<Duration> durations(String key) {
    return data.conditions().value(key).stream()
        .flatMap(text -> Stream.of(text.split(",", -1)))
        .map(SettingType.DURATION::parse);
  }

  /** The designs that have a median at some distance, in the order of their cells' names. */
  public List<Design> designs() {
    List<Distance> distances = distances();
    return candidates()
        .filter(design -> distances.stream().anyMatch(distance -> hasMedian(design, distance)))
        .sorted(Design.ORDER)
        .toList();
  }

  private Stream<Design> candidates() {
    return data.table().rows().stream()
        .flatMap(row -> Stream.of(Windows.values()).map(windows -> Design.of(row, windows)));
  }

  private boolean hasMedian(Design design, Distance distance) {
    return latency(design, distance, Percentile.P50).isPresent();
  }

  /** A design's row of the decision table. */
  public Row row(Design design) {
    return data.table().rows().stream()
        .filter(row -> row.cell().equals(design.cell()))
        .findFirst()
        .orElseThrow();
  }

  /** A percentile of append latency, if it has a value. */
  public Optional<CitedFigure> latency(Design design, Distance distance, Percentile percentile) {
    FigureId id = design.latency(distance, percentile);
    return data.book().positive(id.experiment(), id.cell(), id.metric());
  }

  /**
   * One design's paired median over another's. A bundle holds each pair once, with the later of
   * {@link #designs} over the earlier. From a single repetition, the interval is within that run.
   */
  public Optional<CitedFigure> ratio(Design over, Design under, Distance distance) {
    FigureId id = over.ratio(distance, under);
    return measured(id, "").or(() -> measured(id, RatioTable.WITHIN_RUN));
  }

  /**
   * The percentage of one design's lead over another that matching the latter's windows removes.
   * Both are given with their configured windows. Empty unless there was a clear lead.
   */
  public Optional<CitedFigure> windowShare(Design behind, Design ahead, Distance distance) {
    return measured(behind.windowShare(distance, ahead), "");
  }

  private Optional<CitedFigure> measured(FigureId id, String suffix) {
    return data.book().measured(id.experiment(), id.cell(), id.metric() + suffix);
  }
}
