package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.Outage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Watches the load before the first kill. A healthy cluster has gaps between acknowledgements too,
 * and a reader needs them to tell whether a short stall is one at all. The longest gap grows with
 * the time watched, so that time is the same as after a follower's crash.
 */
final class HealthyGap {
  private final CrashedCluster scene;
  private long fromNs;
  private long untilNs;

  HealthyGap(CrashedCluster scene) {
    this.scene = scene;
  }

  /** Returns false if the cluster did not keep up with its load, which leaves it undecided. */
  boolean run() throws InterruptedException {
    if (scene.awaitReady().isEmpty()) {
      return false;
    }
    fromNs = scene.nowNs();
    TimeUnit.NANOSECONDS.sleep(RestoredCrash.watched(scene.cell).toNanos());
    untilNs = scene.nowNs();
    return true;
  }

  /** The longest gap; null if nothing was watched. */
  @Nullable Long lengthNs(OperationLog operations) {
    return untilNs == 0
        ? null
        : Outage.after(operations, fromNs, untilNs).map(Outage::lengthNs).orElse(null);
  }
}
