package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.run.Task;
import io.rvi.bench.trial.Estimates;
import io.rvi.bench.trial.SideBySide;
import io.rvi.bench.trial.TrialContext;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;

/**
 * Runs one repetition's crash and disk-loss trials with the nodes embedded in the client's JVM. The
 * trials spend most of their time waiting, so they run concurrently.
 */
record HaltedCrashes(LoadSpec loadSpec, List<Cell> cells, int fork, LossSteps steps) {
  private static final double SECONDS = 25;

  /**
   * The estimated length of a trial, in multiples of the failure detection time: two to watch the
   * healthy cluster, one for each of five kills, and five to confirm that writes have stopped.
   */
  private static final int DETECTIONS = 12;

  Task task() {
    double extra = cells.stream().mapToDouble(Estimates::extraDetection).max().orElse(0);
    double waves = Math.ceil((double) cells.size() / SideBySide.CLUSTERS_MAX);
    return new Task("halting nodes in one JVM", waves * (SECONDS + DETECTIONS * extra), this::run);
  }

  private String run(TrialContext context) throws InterruptedException {
    // Limit the number of running nodes, because a small heap cannot hold all clusters at once.
    int nodesMax =
        (int) Math.max(1, Runtime.getRuntime().maxMemory() / JvmSpec.EMBEDDED_NODE_BYTES);
    Semaphore room = new Semaphore(nodesMax, true);
    List<Callable<CellFinding>> trials = new ArrayList<>();
    for (Cell cell : cells) {
      int nodes = Math.min(nodesMax, cell.replicas());
      trials.add(
          () -> {
            room.acquire(nodes);
            try {
              return new CellTrial(context, loadSpec, cell, fork, steps).runHalted();
            } finally {
              room.release(nodes);
            }
          });
    }
    List<CellFinding> found = SideBySide.run(trials);
    found.forEach(context.found()::add);
    return TrialLines.of(found);
  }
}
