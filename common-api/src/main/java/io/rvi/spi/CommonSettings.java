package io.rvi.spi;

import io.rvi.api.Flush;
import java.time.Duration;
import java.util.List;

/**
 * The settings that mean the same on every backend. A fair comparison gives every backend the same
 * values for them.
 */
public final class CommonSettings {
  /** {@code flush}. */
  public static final Setting<Flush> FLUSH =
      Setting.of(
          "flush",
          SettingType.oneOf(Flush.class),
          "group",
          "When a replica's copy counts toward a commit: none (in the page cache), group"
              + " (after a shared fsync) or each (after one fsync per request).");

  /** {@code failureDetection}. */
  public static final Setting<Duration> FAILURE_DETECTION =
      new Setting<>(
          "failureDetection",
          SettingType.DURATION,
          "600ms",
          "The mean time to detect a crash, from which each backend derives its timeouts. With a"
              + " low value, pauses are mistaken for crashes.",
          value -> value.toMillis() < 100 || value.toMinutes() > 5 ? "must be 100ms to 5min" : "");

  /** {@code storage.stall.max}. */
  public static final Setting<Duration> STALL_MAX =
      new Setting<>(
          "storage.stall.max",
          SettingType.DURATION,
          "5000ms",
          "How long a disk operation may stall before the node gives up leadership. An"
              + " ISR node rejoins when the disk responds.",
          value -> value.toMillis() < 100 || value.toHours() > 1 ? "must be 100ms to 1h" : "");

  /** {@code record.bytes.max}. */
  public static final Setting<Integer> RECORD_BYTES_MAX =
      new Setting<>(
          "record.bytes.max",
          SettingType.BYTES,
          "1MiB",
          "Maximum payload size of one record.",
          value -> value < 1 || value > 16 << 20 ? "must be 1B to 16MiB" : "");

  /** {@code request.deadline}. */
  public static final Setting<Duration> REQUEST_DEADLINE =
      new Setting<>(
          "request.deadline",
          SettingType.DURATION,
          "10s",
          "Time limit for each client operation, including retries.",
          value -> value.toMillis() < 10 || value.toHours() > 1 ? "must be 10ms to 1h" : "");

  /** {@code linger}. */
  public static final Setting<Duration> LINGER =
      new Setting<>(
          "linger",
          SettingType.DURATION,
          "0ms",
          "How long a client waits to fill a batch while another request is in flight. An"
              + " idle client sends at once.",
          value -> value.toMillis() > 10_000 ? "must be at most 10s" : "");

  /** {@code batchBytes}. */
  public static final Setting<Integer> BATCH_BYTES =
      new Setting<>(
          "batchBytes",
          SettingType.BYTES,
          "64KiB",
          "The maximum payload size of one append request. A larger record is sent alone.",
          value -> value < 1 || value > 16 << 20 ? "must be 1B to 16MiB" : "");

  /** {@code inFlight}. */
  public static final Setting<Integer> IN_FLIGHT =
      new Setting<>(
          "inFlight",
          SettingType.INT,
          "5",
          "The maximum number of append requests that a client has in flight for one partition."
              + " While the client has this many requests in flight to the same node for other"
              + " partitions, it pipelines only full batches for this one.",
          value -> value < 1 || value > 1_024 ? "must be 1 to 1024" : "");

  /**
   * {@code replicationWindow}. A backend that honours it reports {@link
   * ParityItem#REPLICATION_WINDOW}.
   */
  public static final Setting<Integer> REPLICATION_WINDOW =
      new Setting<>(
          "replicationWindow",
          SettingType.INT,
          "0",
          "The maximum number of replication messages in flight per follower. These are fetches"
              + " for isr and appends for raft. 0 keeps each backend's own default.",
          value -> value < 0 || value > 8 ? "must be 0 to 8" : "");

  /** {@code pendingBytes}. */
  public static final Setting<Integer> PENDING_BYTES =
      new Setting<>(
          "pendingBytes",
          SettingType.BYTES,
          "64MiB",
          "The maximum total payload size of a client's unfinished appends. Further appends fail"
              + " with OVERLOADED.",
          value -> value < 1 << 10 ? "must be at least 1KiB" : "");

  /** {@code leader.imbalance.check.interval}. */
  public static final Setting<Duration> LEADER_BALANCE =
      new Setting<>(
          "leader.imbalance.check.interval",
          SettingType.DURATION,
          "5min",
          "How often leadership is moved back to the preferred leaders. 0ms turns this off.",
          value -> value.toHours() > 24 ? "must be at most 24h" : "");

  private static final List<Setting<?>> ALL =
      List.of(
          FLUSH,
          FAILURE_DETECTION,
          STALL_MAX,
          RECORD_BYTES_MAX,
          REQUEST_DEADLINE,
          LINGER,
          BATCH_BYTES,
          IN_FLIGHT,
          REPLICATION_WINDOW,
          PENDING_BYTES,
          LEADER_BALANCE);

  private CommonSettings() {}

  /** All common settings, in a fixed order. */
  public static List<Setting<?>> all() {
    return ALL;
  }

  /**
   * Returns the effective replication window for a backend that has two keys for it: the common
   * {@link #REPLICATION_WINDOW} and the backend-specific {@code own}.
   *
   * @throws SettingException if both keys are set and disagree
   */
  public static int replicationWindow(Settings settings, Setting<Integer> own) {
    int common = settings.get(REPLICATION_WINDOW);
    int specific = settings.get(own);
    if (common > 0 && settings.isSet(own) && specific != common) {
      throw new SettingException(
          own.key(),
          specific
              + " contradicts "
              + REPLICATION_WINDOW.key()
              + "="
              + common
              + "; set only one of them");
    }
    return common > 0 ? common : specific;
  }
}
