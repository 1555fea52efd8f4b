package io.rvi.raft.config;

import io.rvi.api.Flush;
import io.rvi.client.ClientSettings;
import io.rvi.common.RetentionLimits;
import io.rvi.raft.link.Frame;
import io.rvi.raft.transport.TcpTransport;
import io.rvi.raft.wire.AppendRequest;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Endpoint;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;

/** Translates settings into the Ratis configuration of a server or a client. */
public final class RatisProperties {
  /**
   * The longest duration that is passed to Ratis. Ratis holds election timeouts as milliseconds in
   * an {@code int}, and an overflow would kill the thread that starts elections.
   */
  public static final Duration DURATION_MAX = Duration.ofDays(24);

  /**
   * A generous upper bound on the bytes that Ratis adds when it wraps a batch in a log entry and a
   * message.
   */
  private static final int ENVELOPE_BYTES = 64 << 10;

  /**
   * The minimum size of the appender's buffer. With less, a message to a follower would carry too
   * few entries under load.
   */
  private static final int APPENDER_BYTES_MIN = 2 << 20;

  private static final int MIB = 1 << 20;

  /** Recovery and retention read a whole segment, and a node caches one segment's worth. */
  private static final int HEAP_SHARES = 32;

  /** With retention, the files of all open segments together are at most half the heap's size. */
  private static final long SHARES_PER_PARTITION = 2;

  private static final int SEGMENT_BYTES_MIN = MIB;
  private static final int SEGMENT_BYTES_MAX = 32 * MIB;

  private RatisProperties() {}

  /**
   * Returns the configuration of a server.
   *
   * @param nodes the cluster size
   * @param listen the address to bind
   * @throws SettingException if two settings contradict each other
   */
  public static RaftProperties server(Settings settings, int nodes, Endpoint listen) {
    RaftProperties properties = common(settings);
    for (Setting<?> setting : RaftSettings.plain()) {
      put(properties, setting, settings.get(setting));
    }
    requireRoomInWriteBuffer(properties);

    putTimeouts(properties, settings, nodes);
    putFlush(properties, settings);
    segments(properties, settings, 1);
    if (RetentionLimits.of(settings).isPresent()) {
      // By default, Ratis ignores a purge of fewer than 1,024 entries.
      RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
    }
    RaftServerConfigKeys.Log.setCorruptionPolicy(
        properties, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
    TcpTransport.select(properties, listen, RaftSettings.replicationWindow(settings));
    return properties;
  }

  /**
   * Sets the directory in which a server stores its groups.
   *
   * @param properties the server's properties, which Ratis rereads for each group that it opens
   * @param directory the parent of the groups' directories
   */
  public static void storage(RaftProperties properties, Path directory) {
    RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
  }

  /**
   * Sets the segment size for the next group that a server opens.
   *
   * @param properties the server's properties, which Ratis rereads for each group that it opens
   * @param partitions the number of partitions on the node, including the new one
   */
  public static void segments(RaftProperties properties, Settings settings, int partitions) {
    long heapBytes = Runtime.getRuntime().maxMemory();
    put(properties, RaftSettings.SEGMENT_BYTES, segmentBytes(settings, heapBytes, partitions));
  }

  /**
   * Retention cannot delete an open segment. If the index of the open segments alone could fill the
   * heap, the node would refuse the very appends that close them.
   */
  static int segmentBytes(Settings settings, long heapBytes, int partitions) {
    boolean retains = RetentionLimits.of(settings).isPresent();
    long share = heapBytes / Math.max(HEAP_SHARES, retains ? SHARES_PER_PARTITION * partitions : 0);
    int derived = (int) Math.max(SEGMENT_BYTES_MIN, Math.min(SEGMENT_BYTES_MAX, share));
    return orDerived(settings, RaftSettings.SEGMENT_BYTES, derived);
  }

  /** The configuration of a client. */
  public static RaftProperties client(Settings settings) {
    RaftProperties properties = common(settings);
    put(properties, RaftSettings.CLIENT_REQUEST_TIMEOUT, attemptTimeout(settings));
    return properties;
  }

  /** Returns how long a client waits for the reply to one attempt of a request. */
  public static Duration attemptTimeout(Settings settings) {
    if (settings.isSet(RaftSettings.CLIENT_REQUEST_TIMEOUT)) {
      return capped(settings.get(RaftSettings.CLIENT_REQUEST_TIMEOUT));
    }
    Duration derived = settings.get(CommonSettings.FAILURE_DETECTION).multipliedBy(4);
    return derived.compareTo(Duration.ofSeconds(2)) < 0 ? Duration.ofSeconds(2) : derived;
  }

  /**
   * Returns how long a client keeps a connection on which it waits and nothing arrives. A timeout
   * that the user has set for attempts applies to that too.
   */
  public static Duration silenceMax(Settings settings) {
    return settings.isSet(RaftSettings.CLIENT_REQUEST_TIMEOUT)
        ? attemptTimeout(settings)
        : settings.get(CommonSettings.FAILURE_DETECTION);
  }

  private static RaftProperties common(Settings settings) {
    RaftProperties properties = new RaftProperties();
    int entry = largestEntry(settings);
    int appender =
        orDerived(settings, RaftSettings.APPENDER_BYTES, Math.max(APPENDER_BYTES_MIN, entry));
    if (appender < entry) {
      throw new SettingException(
          RaftSettings.APPENDER_BYTES.key(),
          appender
              + "B is less than the largest entry, "
              + entry
              + "B; lower record.bytes.max or"
              + " batchBytes, or leave it to be derived");
    }
    put(properties, RaftSettings.APPENDER_BYTES, appender);
    put(
        properties,
        RaftSettings.WRITE_BUFFER_BYTES,
        orDerived(settings, RaftSettings.WRITE_BUFFER_BYTES, appender + ENVELOPE_BYTES));
    properties.setInt(Frame.BODY_BYTES_MAX_KEY, Math.max(64 * MIB, appender + 2 * MIB));
    return properties;
  }

  /** Ratis does not start unless the writer's buffer holds the appender's and 8 more bytes. */
  private static void requireRoomInWriteBuffer(RaftProperties properties) {
    String writer = RaftSettings.WRITE_BUFFER_BYTES.key();
    String appender = RaftSettings.APPENDER_BYTES.key();
    long least = properties.getLong(appender, 0L) + Long.BYTES;
    if (properties.getLong(writer, 0L) < least) {
      throw new SettingException(writer, "must be at least " + least + "B to hold " + appender);
    }
  }

  private static int largestEntry(Settings settings) {
    int payload =
        Math.max(
            settings.get(CommonSettings.RECORD_BYTES_MAX),
            settings.get(CommonSettings.BATCH_BYTES));
    return payload
        + AppendRequest.HEADER_BYTES
        + ClientSettings.BATCH_RECORDS_MAX * AppendRequest.RECORD_OVERHEAD_BYTES
        + ENVELOPE_BYTES;
  }

  private static void putTimeouts(RaftProperties properties, Settings settings, int nodes) {
    ElectionTimeouts derived =
        ElectionTimeouts.forDetection(settings.get(CommonSettings.FAILURE_DETECTION), nodes);
    Duration min = capped(orDerived(settings, RaftSettings.TIMEOUT_MIN, derived.min()));
    Duration max = capped(orDerived(settings, RaftSettings.TIMEOUT_MAX, derived.max()));
    requireOrder(RaftSettings.TIMEOUT_MIN, min, RaftSettings.TIMEOUT_MAX, max);
    requireOrder(
        RaftSettings.FIRST_TIMEOUT_MIN,
        capped(settings.get(RaftSettings.FIRST_TIMEOUT_MIN)),
        RaftSettings.FIRST_TIMEOUT_MAX,
        capped(settings.get(RaftSettings.FIRST_TIMEOUT_MAX)));
    put(properties, RaftSettings.TIMEOUT_MIN, min);
    put(properties, RaftSettings.TIMEOUT_MAX, max);
    for (Setting<Duration> follows :
        List.of(
            RaftSettings.REQUEST_TIMEOUT,
            RaftSettings.STEP_DOWN_WAIT,
            RaftSettings.SLEEP_DEVIATION)) {
      put(properties, follows, orDerived(settings, follows, max));
    }
    put(
        properties,
        RaftSettings.APPENDER_RETRY,
        orDerived(
            settings,
            RaftSettings.APPENDER_RETRY,
            "1ms,10," + Math.max(1, min.toMillis() / 4) + "ms,100000"));
  }

  private static void requireOrder(
      Setting<Duration> lower, Duration min, Setting<Duration> upper, Duration max) {
    if (max.compareTo(min) < 0) {
      throw new SettingException(
          upper.key(),
          max.toMillis() + "ms is below " + lower.key() + ", " + min.toMillis() + "ms; set both");
    }
  }

  static Duration capped(Duration duration) {
    return duration.compareTo(DURATION_MAX) > 0 ? DURATION_MAX : duration;
  }

  private static void putFlush(RaftProperties properties, Settings settings) {
    Flush flush = settings.get(CommonSettings.FLUSH);
    RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, flush == Flush.NONE);
    int entries =
        orDerived(
            settings,
            RaftSettings.FORCE_SYNC_NUM,
            flush == Flush.EACH ? 1 : settings.get(RaftSettings.FORCE_SYNC_NUM));
    if (flush == Flush.EACH && entries != 1) {
      throw new SettingException(
          RaftSettings.FORCE_SYNC_NUM.key(),
          entries + " contradicts flush=each, which means 1; set flush=group or leave the key out");
    }
    put(properties, RaftSettings.FORCE_SYNC_NUM, entries);
  }

  static <T> T orDerived(Settings settings, Setting<T> setting, T derived) {
    return settings.isSet(setting) ? settings.get(setting) : derived;
  }

  private static void put(RaftProperties properties, Setting<?> setting, Object value) {
    String text =
        value instanceof Duration duration
            ? capped(duration).toNanos() / 1_000 + "us"
            : String.valueOf(value);
    properties.set(setting.key(), text);
  }
}
