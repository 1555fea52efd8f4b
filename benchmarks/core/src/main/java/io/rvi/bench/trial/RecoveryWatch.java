package io.rvi.bench.trial;

import io.rvi.api.NodeId;
import io.rvi.bench.lab.Cluster;
import io.rvi.spi.CommonSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Waits for one cluster to recover from each of its faults. Not thread-safe. */
public final class RecoveryWatch {
  /** Why a wait ended as {@link Recovery#UNDECIDED}. */
  public static final String TOO_SLOW =
      "the survivors did not recover, but responded too slowly to show that they cannot";

  /**
   * The minimum time allowed for a recovery, as a multiple of the failure detection time. It covers
   * detection, an election, a split vote, and the client's search for the new leader.
   */
  private static final int DETECTIONS_PER_WINDOW = 5;

  private static final Duration LEARNT_WINDOW_MAX = Duration.ofMinutes(1);
  private static final Duration BETWEEN_PROBES = Duration.ofMillis(100);

  private final Cluster cluster;
  private final String topic;

  /** How long a healthy cluster may take to recover. Never decreases. */
  private Duration window;

  /**
   * Creates a watch that initially allows {@code resumeMax} for a recovery, or longer if the
   * failure detection time requires it.
   */
  public RecoveryWatch(Cluster cluster, String topic, Duration resumeMax) {
    this.cluster = cluster;
    this.topic = topic;
    var setting = CommonSettings.FAILURE_DETECTION;
    Duration detection =
        setting.parse(cluster.spec().settings().getOrDefault(setting.key(), setting.defaultText()));
    window = Collections.max(List.of(resumeMax, detection.multipliedBy(DETECTIONS_PER_WINDOW)));
  }

  /**
   * Waits until the cluster serves, or there is evidence that it will not.
   *
   * @param serves tests whether the cluster serves, and must not block
   * @param theory determines how much evidence is needed to conclude that the cluster has stopped
   * @param victims nodes that are running but cannot respond because of the fault
   */
  public Recovery await(BooleanSupplier serves, StopTheory theory, Set<NodeId> victims)
      throws InterruptedException {
    long faultNs = System.nanoTime();
    boolean isStopPredicted = theory == StopTheory.PREDICTED;
    StopEvidence evidence = new StopEvidence(window, isStopPredicted);
    SurvivorProbe survivors =
        new SurvivorProbe(cluster, topic, victims, theory != StopTheory.EXCLUDED);
    // Probes use CPU time, which would distort the timing of a recovery. Unless theory predicts a
    // stop, wait for one window before probing.
    Duration pause = isStopPredicted ? Duration.ZERO : window;
    while (!BoundedWait.until(serves, pause)) {
      boolean isPrompt = survivors.arePrompt();
      Optional<Recovery> verdict = evidence.probed(System.nanoTime() - faultNs, isPrompt);
      if (verdict.isPresent() && !serves.getAsBoolean()) {
        return verdict.get();
      }
      pause = BETWEEN_PROBES;
    }
    allowFor(Duration.ofNanos(System.nanoTime() - faultNs));
    return Recovery.RESUMED;
  }

  /**
   * Increases the time allowed for a recovery after a slow one. The cluster may be this slow again,
   * even after a fault that is predicted to stop it.
   */
  private void allowFor(Duration recovery) {
    Duration twice = Collections.min(List.of(recovery.multipliedBy(2), LEARNT_WINDOW_MAX));
    window = Collections.max(List.of(window, twice));
  }
}
