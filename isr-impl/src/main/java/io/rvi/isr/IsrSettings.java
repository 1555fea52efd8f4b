package io.rvi.isr;

import io.rvi.api.Flush;
import io.rvi.common.RetentionLimits;
import io.rvi.isr.log.LogSettings;
import io.rvi.isr.log.Retention;
import io.rvi.isr.node.NodeSettings;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.ReplicationRules;
import io.rvi.isr.protocol.TruncationStrategy;
import io.rvi.isr.protocol.controller.ControllerConfig;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The settings of the ISR backend, named as in Apache Kafka and ZooKeeper. This class also derives
 * a node's configuration from these settings and the common settings.
 *
 * <p><b>Failure detection.</b> Let T be the session timeout. An idle ZooKeeper client pings every
 * T/3, and the server expires its session T after the last ping, rounded up to the next tick. When
 * a node dies, its session thus expires between 2/3 T and T + tick later, and on average 5/6 T +
 * tick/2 later. To get a mean detection time of D, a node therefore requests T = 6/5 (D - tick/2).
 * By default, it also lets a follower lag by T.
 */
public final class IsrSettings {
  /** {@code min.insync.replicas}. */
  public static final Setting<Integer> MIN_INSYNC_REPLICAS =
      new Setting<>(
          "min.insync.replicas",
          SettingType.INT,
          "1",
          "Minimum ISR size for accepting and committing appends. Higher values tolerate"
              + " more disk losses and fewer crashes.",
          value -> value < 1 || value > 100 ? "must be 1 to 100" : "");

  /** {@code zookeeper.tick}. */
  public static final Setting<Duration> ZOOKEEPER_TICK =
      new Setting<>(
          "zookeeper.tick",
          SettingType.DURATION,
          "100ms",
          "The ZooKeeper servers' tickTime, used to derive the session timeout. A run"
              + " also sets it on the servers that it starts.",
          value -> value.toMillis() < 1 || value.toMillis() > 60_000 ? "must be 1ms to 60s" : "");

  /** {@code zookeeper.session.timeout}. */
  public static final Setting<Duration> SESSION_TIMEOUT =
      derivable(
          "zookeeper.session.timeout",
          "Session timeout to request; 0ms derives it from failureDetection and"
              + " zookeeper.tick.");

  /** {@code replica.lag.time.max}. */
  public static final Setting<Duration> LAG_TIME_MAX =
      derivable(
          "replica.lag.time.max",
          "A follower that has not caught up for this long leaves the ISR; 0ms uses the"
              + " session timeout.");

  /** {@code replica.fetch.wait.max}. */
  public static final Setting<Duration> FETCH_WAIT_MAX =
      derivable(
          "replica.fetch.wait.max",
          "How long a leader holds a fetch that finds no records; 0ms uses a quarter of"
              + " replica.lag.time.max, at most 500ms.");

  /** {@code replica.fetch.max.bytes}. */
  public static final Setting<Integer> FETCH_BYTES_MAX =
      new Setting<>(
          "replica.fetch.max.bytes",
          SettingType.BYTES,
          "1MiB",
          "Maximum record bytes per fetch response. A larger batch is sent alone.",
          value -> value < 1 || value > 32 << 20 ? "must be 1B to 32MiB" : "");

  /** {@code replica.fetch.in.flight}. */
  public static final Setting<Integer> FETCHES_IN_FLIGHT =
      new Setting<>(
          "replica.fetch.in.flight",
          SettingType.INT,
          "1",
          "Maximum fetches in flight per follower. Higher values reduce latency on long"
              + " links.",
          value ->
              value < 1 || value > FetchRequest.IN_FLIGHT_MAX
                  ? "must be 1 to " + FetchRequest.IN_FLIGHT_MAX
                  : "");

  /** {@code log.segment.bytes}. */
  public static final Setting<Integer> SEGMENT_BYTES =
      new Setting<>(
          "log.segment.bytes",
          SettingType.BYTES,
          "128MiB",
          "Size at which the log rolls to a new segment.",
          value -> value < 1 << 10 || value > 1 << 30 ? "must be 1KiB to 1GiB" : "");

  /** {@code log.retention.bytes}. */
  public static final Setting<Long> RETENTION_BYTES = RetentionLimits.BYTES;

  /** {@code log.retention.ms}. */
  public static final Setting<Duration> RETENTION_MS = RetentionLimits.AGE;

  /** {@code truncation}. */
  public static final Setting<TruncationStrategy> TRUNCATION =
      Setting.of(
          "truncation",
          SettingType.oneOf(TruncationStrategy.class),
          "leader-epoch",
          "How a follower finds its truncation point. high-watermark loses acknowledged"
              + " records and exists to demonstrate that.");

  /** {@code unclean.leader.election.enable}. */
  public static final Setting<Boolean> UNCLEAN_ELECTION =
      Setting.of(
          "unclean.leader.election.enable",
          SettingType.BOOLEAN,
          "false",
          "Whether an out-of-sync replica may lead as a last resort, which can lose"
              + " acknowledged records.");

  /** {@code replica.recovery.wait.max}. */
  public static final Setting<Duration> RECOVERY_WAIT_MAX =
      new Setting<>(
          "replica.recovery.wait.max",
          SettingType.DURATION,
          "5s",
          "How long a restarted leader or an unclean election waits for absent replicas, whose"
              + " logs may be more complete.",
          value -> millis(value) < 1 ? "must be at least 1ms" : "");

  /** {@code storage.boot.token}. */
  public static final Setting<String> BOOT_TOKEN =
      Setting.of(
          "storage.boot.token",
          SettingType.TEXT,
          "",
          "File outside the data directory whose content changes after a power loss;"
              + " empty uses the kernel's boot id.");

  /** {@code start.timeout}. */
  public static final Setting<Duration> START_TIMEOUT =
      new Setting<>(
          "start.timeout",
          SettingType.DURATION,
          "15s",
          "How long a starting node waits for ZooKeeper.",
          value -> millis(value) < 100 ? "must be at least 100ms" : "");

  private static final int BATCHES_REMEMBERED_MIN = 64;
  private static final int PRODUCERS_MAX = 10_000;
  private static final int PENDING_MAX = 100_000;
  private static final long METADATA_RETRY_MS = 200;

  /**
   * Topic creation waits for an absent node to return, so that the topic can start with all its
   * replicas in sync. The wait lasts at most the request deadline divided by this value, and thus
   * ends well before the client gives up.
   */
  private static final int ABSENCE_PART = 4;

  private static final int INDEX_INTERVAL_BYTES = 4 << 10;

  private IsrSettings() {}

  private static Setting<Duration> derivable(String key, String meaning) {
    return new Setting<>(
        key,
        SettingType.DURATION,
        "0ms",
        meaning,
        value -> value.toMinutes() > 10 ? "must be at most 10min" : "");
  }

  /** All settings, starting with those of {@link CommonSettings}. */
  public static List<Setting<?>> all() {
    List<Setting<?>> all = new ArrayList<>(CommonSettings.all());
    all.addAll(
        List.of(
            MIN_INSYNC_REPLICAS,
            ZOOKEEPER_TICK,
            SESSION_TIMEOUT,
            LAG_TIME_MAX,
            FETCH_WAIT_MAX,
            FETCH_BYTES_MAX,
            FETCHES_IN_FLIGHT,
            SEGMENT_BYTES,
            RETENTION_BYTES,
            RETENTION_MS,
            TRUNCATION,
            UNCLEAN_ELECTION,
            RECOVERY_WAIT_MAX,
            BOOT_TOKEN,
            START_TIMEOUT));
    return List.copyOf(all);
  }

  /**
   * Derives a node's configuration.
   *
   * @param settings the resolved settings
   * @param nodes the number of nodes in the cluster, 1 or more
   * @throws SettingException if a value conflicts with the others; the message names its key
   */
  static NodeSettings ofNode(Settings settings, int nodes) {
    int minInsync = settings.get(MIN_INSYNC_REPLICAS);
    if (minInsync > nodes) {
      throw new SettingException(
          MIN_INSYNC_REPLICAS.key(),
          minInsync
              + " is more than the "
              + nodes
              + " nodes of the cluster: no append could commit");
    }
    Duration session = sessionTimeout(settings);
    long lagMs = orElse(settings, LAG_TIME_MAX, session).toMillis();
    boolean unclean = settings.get(UNCLEAN_ELECTION);
    Flush flush = settings.get(CommonSettings.FLUSH);
    ReplicaConfig replica =
        new ReplicaConfig(
            minInsync,
            flush,
            unclean,
            settings.get(TRUNCATION),
            times(settings, lagMs),
            settings.get(FETCH_BYTES_MAX),
            CommonSettings.replicationWindow(settings, FETCHES_IN_FLIGHT),
            Math.max(BATCHES_REMEMBERED_MIN, 2 * settings.get(CommonSettings.IN_FLIGHT)),
            PRODUCERS_MAX,
            PENDING_MAX,
            ReplicationRules.CURRENT);
    ControllerConfig controller =
        new ControllerConfig(
            minInsync,
            unclean,
            METADATA_RETRY_MS,
            settings.get(CommonSettings.LEADER_BALANCE).toMillis(),
            settings.get(CommonSettings.REQUEST_DEADLINE).toMillis() / ABSENCE_PART,
            replica.tickMs(),
            ReplicationRules.CURRENT,
            replica.times().recoveryWaitMs());
    String bootToken = settings.get(BOOT_TOKEN);
    return new NodeSettings(
        replica,
        controller,
        new LogSettings(settings.get(SEGMENT_BYTES), INDEX_INTERVAL_BYTES, retention(settings)),
        session,
        settings.get(START_TIMEOUT),
        settings.get(CommonSettings.REQUEST_DEADLINE),
        settings.get(CommonSettings.STALL_MAX),
        settings.get(CommonSettings.RECORD_BYTES_MAX),
        bootToken.isEmpty() ? Optional.empty() : Optional.of(Path.of(bootToken)));
  }

  /**
   * Returns the retention policy. It keeps the batches that producers may still retry, because
   * duplicate detection needs them.
   */
  private static Retention retention(Settings settings) {
    return RetentionLimits.of(settings)
        .map(limits -> new Retention(limits.bytesMax(), limits.ageMsMax(), limits.ageMsMin()))
        .orElse(Retention.ALL);
  }

  /**
   * Returns the configured session timeout. If there is none, returns the timeout T for which the
   * mean detection time, 5/6 T + tick/2, equals the configured failure detection time.
   */
  static Duration sessionTimeout(Settings settings) {
    Duration detection = settings.get(CommonSettings.FAILURE_DETECTION);
    Duration tick = settings.get(ZOOKEEPER_TICK);
    Duration derived = detection.minus(tick.dividedBy(2)).multipliedBy(6).dividedBy(5);
    Duration session = orElse(settings, SESSION_TIMEOUT, derived);
    if (session.toMillis() < 1) {
      throw new SettingException(
          CommonSettings.FAILURE_DETECTION.key(),
          detection.toMillis()
              + "ms is too short for a zookeeper.tick of "
              + tick.toMillis()
              + "ms: it must exceed half a tick");
    }
    return session;
  }

  private static ReplicaConfig.Times times(Settings settings, long lagMs) {
    if (lagMs < 3) {
      throw new SettingException(
          (settings.get(LAG_TIME_MAX).isZero() ? SESSION_TIMEOUT : LAG_TIME_MAX).key(),
          "must be at least 3ms");
    }
    ReplicaConfig.Times usual = ReplicaConfig.Times.ofLagTimeMax(lagMs);
    long waitMs =
        orElse(settings, FETCH_WAIT_MAX, Duration.ofMillis(usual.fetchWaitMaxMs())).toMillis();
    if (waitMs < 1) {
      throw new SettingException(FETCH_WAIT_MAX.key(), "must be at least 1ms");
    }
    if (2 * waitMs >= lagMs) {
      throw new SettingException(
          FETCH_WAIT_MAX.key(),
          waitMs
              + "ms is not less than half of replica.lag.time.max, "
              + lagMs
              + "ms: an idle follower would be removed from the ISR");
    }
    return new ReplicaConfig.Times(
        lagMs,
        waitMs,
        usual.fetchTimeoutMs(),
        usual.fetchBackoffMs(),
        usual.proposalRetryMs(),
        usual.checkpointMs(),
        usual.tickMs(),
        millis(settings.get(RECOVERY_WAIT_MAX)));
  }

  /**
   * Converts a duration to milliseconds. Unlike {@link Duration#toMillis}, it saturates on overflow
   * instead of throwing.
   */
  private static long millis(Duration duration) {
    return TimeUnit.MILLISECONDS.convert(duration);
  }

  private static Duration orElse(Settings settings, Setting<Duration> setting, Duration derived) {
    Duration given = settings.get(setting);
    return given.isZero() ? derived : given;
  }
}
