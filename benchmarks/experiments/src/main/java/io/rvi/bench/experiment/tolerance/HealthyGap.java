package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.Outage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Measures the longest gap between acknowledgements before the first kill. A healthy cluster has
 * such gaps too, and a reader needs them to tell a short stall from normal behaviour. The longest
 * gap grows with the observation time, so this class observes for as long as a trial does after a
 * follower's crash.
 */
final class HealthyGap {
  private final CrashedCluster scene;
  private long fromNs;
  private long untilNs;

  HealthyGap(CrashedCluster scene) {
    this.scene = scene;
  }

  /**
   * Watches the healthy cluster. Returns false if the cluster did not keep up with its load, which
   * leaves the trial undecided.
   */
  boolean run() throws InterruptedException {
    if (scene.awaitReady().isEmpty()) {
      return false;
    }
    fromNs = scene.nowNs();
    TimeUnit.NANOSECONDS.sleep(RestoredCrash.watched(scene.cell).toNanos());
    untilNs = scene.nowNs();
    return true;
  }

  /** Returns the longest gap in nanoseconds, or null if the cluster was not watched. */
  @Nullable Long lengthNs(OperationLog operations) {
    return untilNs == 0
        ? null
        : Outage.after(operations, fromNs, untilNs).map(Outage::lengthNs).orElse(null);
  }
}
