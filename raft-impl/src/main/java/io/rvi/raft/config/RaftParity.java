package io.rvi.raft.config;

import io.rvi.api.Flush;
import io.rvi.client.Pipeline;
import io.rvi.raft.ratis.RatisInternals;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Endpoint;
import io.rvi.spi.ParityItem;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.ratis.conf.RaftProperties;

/**
 * Describes this backend's effective settings in the terms that all backends share. Each aspect on
 * which the backends are compared, such as flushing or retries, is a <em>parity item</em>.
 */
public final class RaftParity {
  /** The cluster size to assume when none is given. */
  private static final int NODES = 3;

  private RaftParity() {}

  /** Returns the description of each parity item for a three-node cluster. */
  public static Map<ParityItem, String> effective(Settings settings) {
    return effective(settings, NODES);
  }

  /**
   * Returns the description of each parity item for the given cluster size. The size matters
   * because more followers detect a crash sooner.
   */
  public static Map<ParityItem, String> effective(Settings settings, int nodes) {
    Map<ParityItem, String> stated = ParityItem.ofCommon(settings);
    int entries = settings.get(RaftSettings.FORCE_SYNC_NUM);
    boolean isForced = !RaftSettings.FORCE_SYNC_NUM.defaultText().equals(Integer.toString(entries));
    if (settings.get(CommonSettings.FLUSH) == Flush.GROUP && isForced) {
      stated.put(ParityItem.FLUSH, "group, forced after " + entries + " entries");
    }
    if (settings.get(CommonSettings.FLUSH) == Flush.NONE) {
      stated.put(
          ParityItem.UNAWAITED_FSYNC,
          settings.get(RaftSettings.BACKGROUND_FSYNC)
              ? "queued after each write"
              : "left to the system until a segment is full");
    }
    stated.put(ParityItem.FAILURE_DETECTION, detection(settings, nodes));
    stated.putAll(Pipeline.parity());
    stated.put(ParityItem.LEADER_PLACEMENT, "the preferred leaders, spread evenly over nodes");
    if (settings.isSet(RaftSettings.CLIENT_REQUEST_TIMEOUT)) {
      long attemptMs = RatisProperties.attemptTimeout(settings).toMillis();
      stated.merge(
          ParityItem.RETRY_PAUSE, "; an attempt ends after " + attemptMs + " ms", String::concat);
    }
    stated.put(ParityItem.ACK_POINT, "a majority of the replicas, the leader among them");
    stated.put(ParityItem.TRANSPORT, "frames of its own over TCP, by Netty");
    stated.put(
        ParityItem.REPLICATION_WINDOW, Integer.toString(RaftSettings.replicationWindow(settings)));
    stated.put(ParityItem.IMPLEMENTATION, implementation(settings));
    return stated;
  }

  /**
   * Returns the keys that make the frequency of fsyncs differ from what the flush setting implies,
   * each with its effect.
   */
  public static Map<String, String> durabilityChanges(Settings settings) {
    Flush flush = settings.get(CommonSettings.FLUSH);
    if (flush == Flush.NONE && settings.get(RaftSettings.BACKGROUND_FSYNC)) {
      return Map.of(RaftSettings.BACKGROUND_FSYNC.key(), "a background fsync after each write");
    }
    int entries = settings.get(RaftSettings.FORCE_SYNC_NUM);
    if (flush == Flush.GROUP && entries != Settings.defaults().get(RaftSettings.FORCE_SYNC_NUM)) {
      return Map.of(
          RaftSettings.FORCE_SYNC_NUM.key(),
          "an fsync at least every " + (entries == 1 ? "entry" : entries + " entries"));
    }
    return Map.of();
  }

  /**
   * Lists the changes to Ratis that affect measured requests. The full list is in
   * raft-impl/README.md.
   */
  private static String implementation(Settings settings) {
    return "Ratis "
        + RatisInternals.VERSION
        + ", modified by rvi, on framed TCP: the client that it shares with isr, with batching,"
        + " retries and deduplication;"
        + " its own TCP transport and appender in place of gRPC, which handle routine appends"
        + " on the network thread; its own writer of log files, and commits without further"
        + " thread handoffs; above 24"
        + " replicas per node, longer election timeouts after pauses"
        + "; a fence between appends and votes; a flush check before acknowledgements; its own"
        + " leadership check for linearizable reads; no metrics"
        + (settings.get(RaftSettings.BACKGROUND_FSYNC)
            ? ""
            : "; under flush none, no fsync after each write, and full segments are synced in the background")
        + ". docs/internals/raft.md also lists the changes to elections and recovery"
        + ". Settings marked \"rvi default\" may differ from Ratis's defaults";
  }

  /**
   * Returns the mean failure detection time. Normally this is the common {@code failureDetection}
   * setting. If Ratis's timeouts are set explicitly, the time is computed from them instead, and
   * the result is empty unless the maximum timeout is twice the minimum.
   */
  public static Optional<Duration> meanDetection(Settings settings, int nodes) {
    Duration asked = settings.get(CommonSettings.FAILURE_DETECTION);
    ElectionTimeouts timeouts = timeouts(settings, nodes);
    if (timeouts.equals(ElectionTimeouts.forDetection(asked, nodes))) {
      return Optional.of(asked);
    }
    long meanMs = Math.round(timeouts.min().toMillis() * ElectionTimeouts.factor(nodes));
    return timeouts.max().equals(timeouts.min().multipliedBy(2))
        ? Optional.of(Duration.ofMillis(meanMs))
        : Optional.empty();
  }

  private static ElectionTimeouts timeouts(Settings settings, int nodes) {
    ElectionTimeouts derived =
        ElectionTimeouts.forDetection(settings.get(CommonSettings.FAILURE_DETECTION), nodes);
    return new ElectionTimeouts(
        RatisProperties.capped(
            RatisProperties.orDerived(settings, RaftSettings.TIMEOUT_MIN, derived.min())),
        RatisProperties.capped(
            RatisProperties.orDerived(settings, RaftSettings.TIMEOUT_MAX, derived.max())));
  }

  private static String detection(Settings settings, int nodes) {
    ElectionTimeouts timeouts = timeouts(settings, nodes);
    return meanDetection(settings, nodes)
        .map(CommonSettings.FAILURE_DETECTION.type().writer())
        .orElse(
            "election timeouts of "
                + timeouts.min().toMillis()
                + " to "
                + timeouts.max().toMillis()
                + " ms");
  }

  /**
   * Returns the values of the keys that are derived from other settings, as they appear in the
   * properties that are passed to Ratis.
   */
  public static Map<String, String> derived(Settings settings, int nodes) {
    RaftProperties server = RatisProperties.server(settings, nodes, new Endpoint("localhost", 1));
    RaftProperties client = RatisProperties.client(settings);
    Map<String, String> values = new TreeMap<>();
    for (Setting<?> setting : RaftSettings.all()) {
      String text = server.get(setting.key(), client.get(setting.key()));
      if (text != null && !RaftSettings.plain().contains(setting)) {
        values.put(setting.key(), normalized(setting, text));
      }
    }
    // The segment size depends on the node's heap, and not on this JVM's.
    String segment = RaftSettings.SEGMENT_BYTES.key();
    values.put(segment, settings.given().getOrDefault(segment, "derived from the heap"));
    return values;
  }

  private static <T> String normalized(Setting<T> setting, String ratis) {
    T value = setting.parse(setting.type().equals(SettingType.BYTES) ? ratis + "B" : ratis);
    return value.equals(setting.parse(setting.defaultText()))
        ? setting.defaultText()
        : setting.type().writer().apply(value);
  }
}
