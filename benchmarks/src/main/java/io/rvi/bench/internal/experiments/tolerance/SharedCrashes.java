package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.bench.analysis.internal.Pairing;
import io.rvi.bench.analysis.internal.Repetitions;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CrashVariant;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.lab.Lab;
import io.rvi.spi.Capability;
import java.util.Comparator;
import java.util.List;

/** Decides which cells are crashed on one cluster. */
final class SharedCrashes {
  private SharedCrashes() {}

  /** The cells whose crash trial a step's cell shares, itself included, the narrowest first. */
  static List<Cell> of(Plan plan, Step.CellStep step) {
    Cell own = step.cell();
    if (!Pairing.isShortened(plan) || !canShare(own, step.fork())) {
      return List.of(own);
    }
    return plan.cells().stream()
        .filter(cell -> Repetitions.of(plan).crashes(cell, step.fork()))
        .filter(
            cell ->
                cell.backend().equals(own.backend())
                    && cell.flush() == own.flush()
                    && cell.recordBytes() == own.recordBytes()
                    && cell.settings().equals(own.settings())
                    && canShare(cell, step.fork()))
        .sorted(Comparator.comparingInt(Cell::replicas))
        .toList();
  }

  /** The topics must be put on chosen nodes, and stay there. */
  private static boolean canShare(Cell cell, int fork) {
    return cell.crashes()
        && Variants.crash(fork, cell) == CrashVariant.IN_TURN_LEADER_FIRST
        && !cell.has(Cell.Trait.NO_PLACEMENT)
        && !cell.has(Cell.Trait.NO_FIXED_MEMBERSHIP)
        && Lab.backend(cell.backend()).capabilities().contains(Capability.REASSIGNMENT);
  }
}
