package io.rvi.bench.internal.experiments.durability.analysis;

import io.rvi.bench.analysis.internal.Scenarios;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.DurabilityEvent;
import io.rvi.bench.report.internal.CellName;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.Outline.Cause;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.result.CitedFigure;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The figures of one event in one cell. */
record EventOutcome(ReportData data, Row row, DurabilityEvent event) {
  /** Those of a run, by event and then in the order of its cells. */
  static List<EventOutcome> of(ReportData data) {
    return Stream.of(DurabilityEvent.values())
        .flatMap(
            event -> data.table().rows().stream().map(row -> new EventOutcome(data, row, event)))
        .filter(one -> one.figure("losing").isPresent())
        .toList();
  }

  /**
   * The flush class is the cause of some losses only if it alone separates them from trials without
   * a loss, and the protocol is ruled out only if both protocols lost records.
   *
   * @param all the outcomes to explain, with those that lost nothing
   */
  static Cause flushCause(List<EventOutcome> all) {
    List<EventOutcome> losers = all.stream().filter(EventOutcome::hasLost).toList();
    boolean hitsBothProtocols =
        losers.stream().map(one -> one.data.protocol(one.row.backend())).distinct().count() > 1;
    return hitsBothProtocols && losers.stream().allMatch(one -> one.isSparedOnlyByFsync(all))
        ? Cause.FLUSH_CLASS
        : Cause.NONE;
  }

  private boolean isSparedOnlyByFsync(List<EventOutcome> all) {
    List<EventOutcome> spared =
        all.stream().filter(other -> !other.hasLost() && isSameScenario(other)).toList();
    return spared.stream().noneMatch(other -> other.row.flush().equals(row.flush()))
        && spared.stream()
            .anyMatch(
                other ->
                    other.row.backend().equals(row.backend()) && other.minInSync() == minInSync());
  }

  boolean isSameScenario(EventOutcome other) {
    return row.replicas() == other.row.replicas() && scenario().equals(other.scenario());
  }

  Optional<CitedFigure> figure(String metric) {
    return data.book().measured(DurabilityAnalysis.NAME, row.cell(), event.label() + "." + metric);
  }

  /** The value of a figure; 0 if the bundle lacks it. */
  int count(String metric) {
    return figure(metric).map(Figures::value).orElse(0.0).intValue();
  }

  boolean hasLost() {
    return count("losing") > 0;
  }

  boolean isOffline() {
    return figure("served").isPresent() && count("served") < count("trials");
  }

  int minInSync() {
    return CellName.of(row).minInSync();
  }

  String scenario() {
    return Scenarios.describe(event, row.replicas(), minInSync());
  }
}
