package io.rvi.bench.experiment.outage;

import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.model.Detection;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellCluster;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.spi.LogBackend;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The failure detectors of a cell's cluster, derived from the settings in effect.
 *
 * @param leader the timer that detects an unresponsive leader
 * @param killed the timer that detects a killed leader
 * @param follower the timer after which the leader stops waiting for a dead follower
 * @param cycle a whole multiple of the detectors' periods, so that a uniformly random wait up to
 *     this length is equally likely to end at any point of a period
 * @param quiet the time after which any detector that was already running has fired
 */
record Timers(Timer leader, Timer killed, Timer follower, Duration cycle, Duration quiet) {
  private static final Timer NONE = new Timer("none", 0.0);
  private static final Timer UNKNOWN = new Timer("unknown", null);

  private static final int SIMULATED_CRASHES = 10_000;

  /**
   * A failure detector.
   *
   * @param meanMs the mean time from a crash until the detector fires, or null if it is unknown
   */
  public record Timer(String name, @Nullable Double meanMs) {}

  /**
   * Derives a cell's timers. This loads the cell's backend, which may not be installed when the
   * results are analyzed, so each trial stores the value of its timer.
   */
  public static Timers of(Cell cell) {
    ClusterSpec spec = CellCluster.spec(cell);
    LogBackend backend = Lab.backend(cell.backend());
    Settings settings = Settings.resolve(backend.settings(), spec.settings());
    Map<String, String> derived = backend.derivedSettings(settings, cell.replicas());
    Double meanMs =
        backend
            .meanFailureDetection(settings, cell.replicas())
            .map(mean -> mean.toNanos() / 1e6)
            .or(() -> ratis(derived, cell))
            .orElse(null);
    Optional<Double> sessionMs = millis(derived.get("zookeeper.session.timeout"));
    boolean hasControllers = cell.has(Cell.Trait.CONTROLLERS);
    Timer leader =
        new Timer(
            sessionMs.isPresent() || hasControllers ? "session expiry" : "leader timeout", meanMs);
    Optional<Double> lagMs = millis(derived.get("replica.lag.time.max"));
    Timer follower =
        switch (cell.declaration().protocol()) {
          case MAJORITY -> NONE;
          case IN_SYNC_SET ->
              hasControllers
                  ? evictionOrExpiry(lagMs, leader)
                  : new Timer("lag limit", lagMs.orElse(meanMs));
          case UNDECLARED -> UNKNOWN;
        };
    // Use the session timeout as the cycle, if there is one. It spans a whole number of ping
    // intervals, because a ZooKeeper client pings three times per timeout.
    long cycleMs =
        Math.round(
            sessionMs.orElse(
                meanMs == null ? (double) CellSettings.failureDetection(cell).toMillis() : meanMs));
    // Allow two extra ticks. ZooKeeper rounds session expiry up to the next tick, and its followers
    // take up to one more tick to relay pings to their leader.
    long ticksMs = sessionMs.isPresent() ? 2L * spec.services().tickMs() : 0;
    return new Timers(
        leader,
        cell.has(Cell.Trait.NOTICES_KILLS) ? NONE : leader,
        follower,
        Duration.ofMillis(cycleMs),
        Duration.ofMillis(cycleMs + ticksMs));
  }

  /** The timer that writes wait for after an event. */
  Timer governing(OutageEvent event, boolean leaderControls) {
    return switch (event) {
      case LEADER_KILL -> killed;
      case LEADER_ISOLATED, LEADER_CUT_OFF, LEADER_PAUSED -> leader;
      case FOLLOWER_KILL, QUORUM_AND_FOLLOWER_LOST -> follower;
      case CONTROLLER_KILL -> leaderControls ? leader : follower;
      case NONE, LEADER_STOP, ROLLING_RESTART, ZOOKEEPER_SERVER_LOST, ZOOKEEPER_QUORUM_LOST -> NONE;
    };
  }

  /**
   * Returns the timer that fires first, ISR eviction or session expiry. Kafka's leader checks for
   * lagging replicas twice per lag limit, so on average it evicts after 5/4 of the limit.
   */
  private static Timer evictionOrExpiry(Optional<Double> lagMs, Timer session) {
    Double expiryMs = session.meanMs();
    return lagMs
        .map(limit -> limit * 5 / 4)
        .filter(evictionMs -> expiryMs != null && evictionMs < expiryMs)
        .map(evictionMs -> new Timer("lag limit", evictionMs))
        .orElse(session);
  }

  private static Optional<Double> ratis(Map<String, String> derived, Cell cell) {
    Optional<Double> min = millis(derived.get("raft.server.rpc.timeout.min"));
    Optional<Double> max = millis(derived.get("raft.server.rpc.timeout.max"));
    if (min.isEmpty() || max.isEmpty() || cell.replicas() < 2) {
      return Optional.empty();
    }
    Detection.RatisLoop loop = new Detection.RatisLoop(min.get(), max.get(), cell.replicas(), 0);
    return Optional.of(Math.rint(Detection.ofRatisLoop(loop, SIMULATED_CRASHES, 1).meanMs()));
  }

  private static Optional<Double> millis(@Nullable String text) {
    try {
      return Optional.ofNullable(text).map(one -> SettingType.DURATION.parse(one).toNanos() / 1e6);
    } catch (IllegalArgumentException notADuration) {
      return Optional.empty();
    }
  }
}
