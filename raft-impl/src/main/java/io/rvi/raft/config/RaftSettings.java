package io.rvi.raft.config;

import io.rvi.common.RetentionLimits;
import io.rvi.raft.ratis.ReplicaLog;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * This backend's settings: the common ones, and Ratis's own keys under their upstream names. The
 * defaults are this backend's, not upstream's. If a default is derived from other settings, the
 * key's description names them. The default shown for such a key is its value for three nodes and
 * default common settings.
 *
 * <p>Ratis keys that would change the meaning of an acknowledgement are not exposed. The common
 * {@code flush} setting takes the place of {@code unsafe-flush} and {@code async-flush}, and the
 * corruption policy is fixed.
 */
public final class RaftSettings {
  static final Setting<Duration> TIMEOUT_MIN =
      duration(
          "raft.server.rpc.timeout.min",
          "306ms",
          "Minimum election timeout; derived from failureDetection and the node count.");
  static final Setting<Duration> TIMEOUT_MAX =
      timeout(
          "raft.server.rpc.timeout.max",
          "612ms",
          "Maximum election timeout; derived as twice the minimum.");
  static final Setting<Duration> FIRST_TIMEOUT_MIN =
      duration(
          "raft.server.rpc.first-election.timeout.min",
          "150ms",
          "Minimum election timeout at startup.");
  static final Setting<Duration> FIRST_TIMEOUT_MAX =
      duration(
          "raft.server.rpc.first-election.timeout.max",
          "300ms",
          "Maximum election timeout at startup.");
  static final Setting<Duration> REQUEST_TIMEOUT =
      timeout(
          "raft.server.rpc.request.timeout",
          "612ms",
          "Timeout for a peer's response; derived as the maximum election timeout.");
  static final Setting<Duration> STEP_DOWN_WAIT =
      duration(
          "raft.server.leaderelection.leader.step-down.wait-time",
          "612ms",
          "How long a leader that lost its majority waits to campaign; derived as the"
              + " maximum election timeout.");
  static final Setting<Duration> SLEEP_DEVIATION =
      timeout(
          "raft.server.sleep.deviation.threshold",
          "612ms",
          "A follower paused for longer skips that election; derived as the maximum"
              + " election timeout.");
  static final Setting<String> APPENDER_RETRY =
      Setting.of(
          "raft.server.log.appender.retry.policy",
          SettingType.TEXT,
          "1ms,10,76ms,100000",
          "Backoff and count pairs for failed sends; the longer backoff is derived as a"
              + " quarter of the minimum election timeout.");
  static final Setting<Duration> CLIENT_REQUEST_TIMEOUT =
      timeout(
          "raft.client.rpc.request.timeout",
          "2400ms",
          "Timeout per client attempt; derived as four times failureDetection, at least" + " 2s.");
  static final Setting<Integer> FORCE_SYNC_NUM =
      count(
          "raft.server.log.force.sync.num",
          "4096",
          "Maximum entries between fsyncs; 1 with flush=each.");
  static final Setting<Integer> APPENDER_BYTES =
      bytes(
          "raft.server.log.appender.buffer.byte-limit",
          "2MiB",
          "Maximum size of a message to a follower; derived from record.bytes.max and"
              + " batchBytes.");
  static final Setting<Integer> WRITE_BUFFER_BYTES =
      bytes(
          "raft.server.log.write.buffer.size",
          "2112KiB",
          "Direct memory for each group's log writer; derived from the largest entry" + " size.");
  static final Setting<Integer> SEGMENT_BYTES =
      bytes(
          "raft.server.log.segment.size.max",
          "16MiB",
          "Segment size; derived as 1/32 of the heap, from 1 to 32 MiB. With retention, it is at"
              + " most half the heap divided by the node's partitions.");
  private static final Setting<Integer> CACHED_SEGMENTS =
      count(
          "raft.server.log.segment.cache.num.max",
          "1",
          "Maximum segments' worth of entries that a node caches.");
  static final Setting<Boolean> BACKGROUND_FSYNC =
      flag(
          ReplicaLog.BACKGROUND_FSYNC_KEY,
          "false",
          "Whether flush=none queues an fsync after each write. Not a Ratis key.");

  private static final Setting<String> TRANSPORT =
      new Setting<>(
          "raft.transport",
          SettingType.TEXT,
          "tcp",
          "Transport between nodes and for clients; only tcp. Not a Ratis key.",
          name ->
              name.equalsIgnoreCase("tcp")
                  ? ""
                  : "must be tcp; the backend raft no longer runs on gRPC, so remove the key, or measure"
                      + " Ratis on gRPC with backend=ratis");

  private static final int REPLICATION_WINDOW_DEFAULT = 8;

  /** The keys that are passed to Ratis unchanged. */
  private static final List<Setting<?>> PLAIN =
      List.of(
          flag(
              "raft.server.log.log-metadata.enabled",
              "false",
              "Whether each commit writes and replicates an extra metadata entry."),
          flag(
              "raft.server.log.append-entries.compose.enabled",
              "false",
              "Whether a follower chains its appends, which adds two thread handoffs."),
          flag(
              "raft.server.log.read.lock.enabled",
              "false",
              "Whether log reads take the log's lock."),
          count(
              "raft.server.log.queue.element-limit",
              "16384",
              "Maximum entries queued for the log writer."),
          limit(
              "raft.server.log.queue.byte-limit",
              "64MiB",
              "Maximum bytes queued for the log writer."),
          count(
              "raft.server.write.element-limit", "16384", "Maximum pending requests on a leader."),
          limit(
              "raft.server.write.byte-limit",
              "64MiB",
              "Maximum pending request bytes on a leader."),
          bytes(
              "raft.server.log.preallocated.size",
              "256KiB",
              "Space preallocated ahead of small writes with fsync, whose zeros the next fsync waits"
                  + " for; 0B disables this."),
          CACHED_SEGMENTS,
          bytes(
              "raft.server.log.segment.cache.size.max",
              "64MiB",
              "Maximum bytes of entries that a node caches."),
          FIRST_TIMEOUT_MIN,
          FIRST_TIMEOUT_MAX,
          duration(
              "raft.server.rpc.slowness.timeout",
              "60000ms",
              "Silence after which a follower is reported as slow."),
          flag(
              "raft.server.leaderelection.pre-vote",
              "true",
              "Whether a pre-vote keeps an isolated node from raising the term."),
          duration(
              "raft.server.close.threshold",
              "3600000ms",
              "Process pause after which a server shuts itself down."),
          duration(
              "raft.server.retrycache.expirytime",
              "5000ms",
              "How long Ratis caches replies. Deduplication does not depend on it."),
          BACKGROUND_FSYNC);

  private static final List<Setting<?>> DERIVED =
      List.of(
          TIMEOUT_MIN,
          TIMEOUT_MAX,
          REQUEST_TIMEOUT,
          STEP_DOWN_WAIT,
          SLEEP_DEVIATION,
          APPENDER_RETRY,
          CLIENT_REQUEST_TIMEOUT,
          FORCE_SYNC_NUM,
          APPENDER_BYTES,
          WRITE_BUFFER_BYTES,
          SEGMENT_BYTES);

  private RaftSettings() {}

  /** Returns all settings, without duplicates. */
  public static List<Setting<?>> all() {
    List<Setting<?>> all = new ArrayList<>(CommonSettings.all());
    all.add(RetentionLimits.BYTES);
    all.add(RetentionLimits.AGE);
    all.add(TRANSPORT);
    all.addAll(DERIVED);
    all.addAll(PLAIN);
    return List.copyOf(all);
  }

  /** The maximum number of messages with entries that are in flight to one follower of a group. */
  static int replicationWindow(Settings settings) {
    int window = settings.get(CommonSettings.REPLICATION_WINDOW);
    return window > 0 ? window : REPLICATION_WINDOW_DEFAULT;
  }

  /** The keys that are passed to Ratis unchanged. */
  static List<Setting<?>> plain() {
    return PLAIN;
  }

  private static String positive(int value) {
    return value < 1 ? "must be 1 or more" : "";
  }

  private static Setting<Duration> duration(String key, String value, String meaning) {
    return Setting.of(key, SettingType.DURATION, value, meaning);
  }

  /**
   * Defines a timeout setting. Its value must be positive, because a timeout of zero would always
   * expire.
   */
  private static Setting<Duration> timeout(String key, String value, String meaning) {
    return new Setting<>(
        key, SettingType.DURATION, value, meaning, time -> time.isZero() ? "must be above 0" : "");
  }

  private static Setting<Integer> bytes(String key, String value, String meaning) {
    return Setting.of(key, size(SettingType.BYTES), value, meaning);
  }

  private static Setting<Long> limit(String key, String value, String meaning) {
    return new Setting<>(
        key,
        size(SettingType.LARGE_BYTES),
        value,
        meaning,
        bytes -> bytes < 1 || bytes > 1L << 40 ? "must be 1B to 1TiB" : "");
  }

  /**
   * Returns a type that parses sizes as Ratis does: a bare number counts bytes, and both 32MB and
   * 32m mean 32 MiB.
   */
  private static <T> SettingType<T> size(SettingType<T> type) {
    return new SettingType<>(
        "a size, such as 32MB or 32MiB",
        text ->
            type.parse(text.replaceFirst("(?i)([kmgt])b?$", "$1iB").replaceFirst("\\d$", "$0B")),
        type.writer());
  }

  private static Setting<Integer> count(String key, String value, String meaning) {
    return new Setting<>(key, SettingType.INT, value, meaning, RaftSettings::positive);
  }

  private static Setting<Boolean> flag(String key, String value, String meaning) {
    return Setting.of(key, SettingType.BOOLEAN, value, meaning);
  }
}
