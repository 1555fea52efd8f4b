package io.rvi.bench.predict;

import io.rvi.bench.analysis.FigureIndex;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.bundle.RecordedParity;
import io.rvi.bench.bundle.RecordedSettings;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.load.Calibration;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Predictions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Reads the overheads from a run of {@code LatencyByReplicas}. A JMH bundle stores no predictions,
 * so they are computed from its calibration.
 */
final class JmhOverheads {
  private JmhOverheads() {}

  /**
   * Returns empty unless the benchmark ran on one machine, at one rate and with one set of
   * settings. Otherwise a cell has several medians, each under the name of its variant.
   */
  static Optional<LatencyModel> fit(Bundle bundle, Plan plan, RecordedParity parity)
      throws BundleException {
    FigureIndex figures = new FigureIndex(bundle.figures());
    // A design is listed once for each topology in which a benchmark ran it.
    List<Cell> cells =
        Groups.by(
                plan.extras().stream()
                    .map(Plan.Extra::cell)
                    .filter(cell -> cell.topology().hasLocalProcesses())
                    .toList(),
                Cell::name)
            .stream()
            .map(alike -> alike.get(0))
            .filter(cell -> measured(figures, cell, "p50").isPresent())
            .toList();
    JsonNode stored = Json.parse(bundle.read(RecordedEnvironment.PATH)).path("calibration");
    if (cells.isEmpty() || !stored.isObject()) {
      return Optional.empty();
    }
    Calibration calibration = RunFiles.read(Json.text(stored), Calibration.class);
    RecordedSettings settings = RecordedSettings.of(Json.parse(bundle.read(RecordedSettings.PATH)));
    double rate = Double.parseDouble(settings.text("jmh.ratePerSecond").orElse(""));
    List<Overhead> overheads = new ArrayList<>();
    for (Cell cell : cells) {
      Figure p50 = measured(figures, cell, "p50").orElseThrow();
      Overheads reader = new Overheads(Predictions.latency(cell, rate, calibration), parity);
      measured(figures, cell, "p99")
          .flatMap(p99 -> reader.of(cell, p50, p99))
          .ifPresent(overheads::add);
    }
    return overheads.isEmpty()
        ? Optional.empty()
        : Optional.of(new LatencyModel(bundle, rate, overheads));
  }

  private static Optional<Figure> measured(FigureIndex figures, Cell cell, String percentile) {
    return figures
        .measured("jmh", cell.name(), "LatencyByReplicas." + percentile)
        .map(
            one ->
                new Figure(
                    one.value(),
                    one.unit(),
                    one.low(),
                    one.high(),
                    one.atLeast(),
                    one.forks(),
                    one.note(),
                    one.marks(),
                    one.intervalKind()));
  }
}
