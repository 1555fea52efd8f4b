package io.rvi.bench.predict;

import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.bundle.RecordedParity;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Prediction;
import io.rvi.bench.plan.Replication;
import io.rvi.spi.ParityItem;
import java.util.List;
import java.util.Optional;

/** Reads each cell's overhead from a bundle's stored figures, without reading its raw files. */
record Overheads(List<Prediction> predictions, RecordedParity parity) {
  /**
   * Returns the overheads in the order of the table's rows. Cells to which the model does not apply
   * are skipped, because the plan has no latency predictions for them.
   */
  List<Overhead> of(Plan plan, DecisionTable table) {
    if (Loads.delay(plan.loadSpec()).isPresent() || Pairing.isInOneJvm(plan)) {
      return List.of();
    }
    return table.rows().stream()
        .flatMap(
            row ->
                plan.cells().stream()
                    .filter(cell -> cell.name().equals(row.cell()))
                    .limit(1)
                    .flatMap(cell -> of(cell, row.load().p50(), row.load().p99()).stream()))
        .toList();
  }

  Optional<Overhead> of(Cell cell, Figure measuredP50, Figure measuredP99) {
    Optional<Double> p50 = beyondTheory(cell, "p50", measuredP50);
    Optional<Double> p99 = beyondTheory(cell, "p99", measuredP99);
    if (p50.isEmpty() || p99.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Overhead(
            cell, measuredP50, measuredP99, p50.get(), p99.get(), window(cell), inFlight(cell)));
  }

  /**
   * Returns the measured latency minus the predicted one, or empty if either is unavailable. The
   * result is at least 0: a noisy calibration can exceed the measurement, but no implementation is
   * faster than theory.
   */
  private Optional<Double> beyondTheory(Cell cell, String metric, Figure measured) {
    Double value = measured.value();
    if (value == null || measured.atLeast()) {
      return Optional.empty();
    }
    return predictions.stream()
        .filter(one -> one.cell().equals(cell.name()) && one.metric().equals(metric))
        .findFirst()
        .map(Prediction::value)
        .map(theory -> Math.max(0, value - theory));
  }

  /**
   * Returns a cell's replication window, which is the number of messages in flight to one follower.
   * An ISR follower has one fetch in flight, unless its backend declares otherwise.
   */
  private int window(Cell cell) {
    int set = ModelledDesign.of(cell).window();
    int usual = Replication.of(cell) == Replication.IN_SYNC_SET ? 1 : Integer.MAX_VALUE;
    return set > 0 ? set : stated(ParityItem.REPLICATION_WINDOW, cell).orElse(usual);
  }

  /**
   * Returns how many of a client's appends are served concurrently. For an external product this is
   * 1, because it may serve a connection's requests serially, as Kafka does.
   */
  private int inFlight(Cell cell) {
    return cell.has(Cell.Trait.EXTERNAL) ? 1 : stated(ParityItem.IN_FLIGHT, cell).orElse(1);
  }

  private Optional<Integer> stated(ParityItem item, Cell cell) {
    return parity
        .stated(item, cell.backend())
        .filter(text -> text.matches("[1-9]\\d{0,8}"))
        .map(Integer::valueOf);
  }
}
