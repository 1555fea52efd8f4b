package io.rvi.isr;

import io.rvi.api.Flush;
import io.rvi.client.Pipeline;
import io.rvi.isr.node.NodeSettings;
import io.rvi.isr.protocol.TruncationStrategy;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.ParityItem;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Describes this backend's settings in the terms that all backends share, for comparison. */
final class IsrParity {
  /**
   * The differences from Kafka that can affect a result. The full list of differences is in {@code
   * docs/internals/isr-protocol.md}.
   */
  private static final String IMPLEMENTATION =
      "rvi's own implementation, not Kafka: unlike Kafka 4.4, it uses ZooKeeper, stays offline"
          + " rather than elect a last known leader that may have lost data, evicts at the lag"
          + " limit rather than up to 1.5 times it, lets the leader remove dead replicas, and"
          + " lingers only while a request is in flight";

  private IsrParity() {}

  static Map<ParityItem, String> effective(Settings settings) {
    Map<ParityItem, String> stated = ParityItem.ofCommon(settings);
    if (settings.get(CommonSettings.FLUSH) == Flush.NONE) {
      stated.put(ParityItem.UNAWAITED_FSYNC, "left to the system until a segment is full");
    }
    stated.put(ParityItem.FAILURE_DETECTION, detection(settings));
    stated.putAll(Pipeline.parity());
    stated.put(ParityItem.LEADER_PLACEMENT, "the preferred leaders, spread evenly over nodes");
    stated.put(ParityItem.ACK_POINT, "every replica of the in-sync set");
    stated.put(ParityItem.TRANSPORT, "frames of its own over TCP, by Netty");
    stated.put(ParityItem.REPLICATION_WINDOW, window(settings));
    stated.put(ParityItem.IMPLEMENTATION, IMPLEMENTATION);
    return stated;
  }

  private static String window(Settings settings) {
    return Integer.toString(
        CommonSettings.replicationWindow(settings, IsrSettings.FETCHES_IN_FLIGHT));
  }

  /**
   * The mean failure detection time for a session timeout T: 5/6 T plus half a ZooKeeper tick.
   * {@code IsrSettings} explains the formula.
   */
  static Duration meanDetection(Settings settings) {
    Duration tick = settings.get(IsrSettings.ZOOKEEPER_TICK);
    Duration session = IsrSettings.sessionTimeout(settings);
    return Duration.ofMillis(
        Math.round(session.toNanos() / 1e6 * 5 / 6 + tick.toNanos() / 1e6 / 2));
  }

  private static String detection(Settings settings) {
    long millis = meanDetection(settings).toMillis();
    // If the lag limit is shorter than the detection time, it evicts a dead follower before the
    // follower's session expires.
    long lag = settings.get(IsrSettings.LAG_TIME_MAX).toMillis();
    return millis + "ms" + (lag > 0 && lag < millis ? " but " + lag + "ms for followers" : "");
  }

  static Map<String, String> derived(Settings settings, int nodes) {
    NodeSettings node = IsrSettings.ofNode(settings, nodes);
    return Map.of(
        IsrSettings.SESSION_TIMEOUT.key(),
        node.sessionTimeout().toMillis() + "ms",
        IsrSettings.LAG_TIME_MAX.key(),
        node.replica().times().lagTimeMaxMs() + "ms",
        IsrSettings.FETCH_WAIT_MAX.key(),
        node.replica().times().fetchWaitMaxMs() + "ms",
        IsrSettings.FETCHES_IN_FLIGHT.key(),
        Integer.toString(node.replica().fetchesInFlight()));
  }

  static Map<String, String> durabilityChanges(Settings settings) {
    Map<String, String> changes = new TreeMap<>();
    if (settings.get(IsrSettings.UNCLEAN_ELECTION)) {
      changes.put(IsrSettings.UNCLEAN_ELECTION.key(), "unclean leader election");
    }
    if (settings.get(IsrSettings.TRUNCATION) == TruncationStrategy.HIGH_WATERMARK) {
      changes.put(IsrSettings.TRUNCATION.key(), "truncation to the high watermark");
    }
    return changes;
  }
}
