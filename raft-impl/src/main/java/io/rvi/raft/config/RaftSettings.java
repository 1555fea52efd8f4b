package io.rvi.raft.config;

import io.rvi.raft.link.internal.Transport;
import io.rvi.raft.transport.PacedGrpc;
import io.rvi.raft.tuning.UnsyncedWrites;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import io.rvi.spi.internal.RetentionLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
          "Segment size; derived as 1/32 of the heap divided by the node's partitions,"
              + " from 1 to 32 MiB.");
  public static final Setting<Integer> CACHED_SEGMENTS =
      count(
          "raft.server.log.segment.cache.num.max",
          "1",
          "Maximum closed segments cached per group.");
  static final Setting<Integer> MESSAGE_BYTES_MAX =
      bytes(
          "raft.grpc.message.size.max",
          "64MiB",
          "Maximum gRPC message size; must exceed the appender buffer by 1 MiB.");
  static final Setting<Integer> APPENDS_IN_FLIGHT =
      count(
          "raft.grpc.server.leader.outstanding.appends.max",
          "8",
          "Maximum messages in flight per follower; replicationWindow also sets it.");

  /**
   * Whether appends use this backend's fast paths, such as skipping thread handoffs, in both nodes
   * and clients.
   */
  public static final Setting<Boolean> EAGER_APPENDER =
      flag(
          PacedGrpc.EAGER_KEY,
          "true",
          "Whether appends skip thread handoffs, and wait-time.min when no entries are in flight."
              + " Not a Ratis key.");

  static final Setting<Boolean> BACKGROUND_FSYNC =
      flag(
          UnsyncedWrites.KEEP_KEY,
          "false",
          "Whether flush=none queues an fsync after each write. Not a Ratis key.");
  static final Setting<Boolean> SHARED_APPENDER =
      flag(
          PacedGrpc.SHARED_KEY,
          "true",
          "Whether many groups share heartbeats, pace retries and stretch timeouts. Not a Ratis key.");

  /**
   * The transport setting. Its default applies only to a new cluster, and only if no gRPC key is
   * set. Use {@link #requiredTransport} to find out which transport, if any, the settings require.
   */
  static final Setting<Transport> TRANSPORT =
      Setting.of(
          Transport.KEY,
          SettingType.oneOf(Transport.class),
          "tcp",
          "Transport between nodes and for clients, tcp or grpc. If it is not set, an existing cluster"
              + " keeps its transport. Not a Ratis key.");

  private static final Setting<Duration> APPENDER_WAIT =
      duration(
          "raft.server.log.appender.wait-time.min",
          "1ms",
          "Minimum gap between sends to a follower while entries are in flight.");

  private static final Setting<Boolean> HEARTBEAT_CHANNEL =
      flag(
          "raft.grpc.server.heartbeat.channel",
          "true",
          "Whether heartbeats use a separate connection.");

  private static final Setting<Integer> FLOW_CONTROL_WINDOW =
      bytes("raft.grpc.flow.control.window", "1MiB", "gRPC flow control window.");

  /**
   * The keys that imply the gRPC transport when they are set, because the TCP transport would
   * ignore them partly or completely.
   */
  private static final List<Setting<?>> GRPC_KEYS =
      List.of(
          MESSAGE_BYTES_MAX,
          APPENDS_IN_FLIGHT,
          HEARTBEAT_CHANNEL,
          FLOW_CONTROL_WINDOW,
          APPENDER_WAIT,
          EAGER_APPENDER,
          SHARED_APPENDER);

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
          APPENDER_WAIT,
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
              "Space preallocated in a segment at a time, whose zeros the next fsync waits for; 0B"
                  + " disables this."),
          CACHED_SEGMENTS,
          bytes(
              "raft.server.log.segment.cache.size.max",
              "64MiB",
              "Maximum bytes of closed segments cached per group."),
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
          EAGER_APPENDER,
          SHARED_APPENDER,
          BACKGROUND_FSYNC,
          HEARTBEAT_CHANNEL,
          FLOW_CONTROL_WINDOW);

  private static final List<Setting<?>> DERIVED =
      List.of(
          TRANSPORT,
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
          SEGMENT_BYTES,
          MESSAGE_BYTES_MAX,
          APPENDS_IN_FLIGHT);

  private RaftSettings() {}

  /** Returns all settings, without duplicates. */
  public static List<Setting<?>> all() {
    List<Setting<?>> all = new ArrayList<>(CommonSettings.all());
    all.add(RetentionLimits.BYTES);
    all.add(RetentionLimits.AGE);
    all.addAll(DERIVED);
    all.addAll(PLAIN);
    return List.copyOf(all);
  }

  /**
   * Returns the transport that the settings name or imply, or empty if they leave the choice to the
   * cluster.
   *
   * @throws SettingException if they select TCP and also set a gRPC key
   */
  public static Optional<Transport> requiredTransport(Settings settings) {
    Optional<Setting<?>> grpcKey = GRPC_KEYS.stream().filter(settings::isSet).findFirst();
    if (!settings.isSet(TRANSPORT)) {
      return grpcKey.map(key -> Transport.GRPC);
    }
    if (grpcKey.isPresent() && settings.get(TRANSPORT) == Transport.TCP) {
      throw new SettingException(
          grpcKey.get().key(),
          "applies only to gRPC, but " + Transport.KEY + " is tcp; remove one of the two keys");
    }
    return Optional.of(settings.get(TRANSPORT));
  }

  /** Returns a copy of the settings that requires the given transport. */
  public static Settings requiring(Settings settings, Transport transport) {
    return settings.with(TRANSPORT, transport);
  }

  /** The transport of a new cluster with these settings. */
  static Transport transportOfNewCluster(Settings settings) {
    return requiredTransport(settings).orElse(settings.get(TRANSPORT));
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
