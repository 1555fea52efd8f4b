package io.rvi.reference.kafka;

import io.rvi.api.Flush;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.ParityItem;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Describes Kafka's effective configuration as parity items: the properties that every backend
 * reports, so that a comparison can be checked for fairness.
 */
final class KafkaParity {
  private static final String IMPLEMENTATION =
      KafkaBackend.PRODUCT
          + " with KRaft, unmodified: the official producer, whose inFlight counts per broker and"
          + " whose batchBytes include record headers; with flush each, a follower syncs once per"
          + " fetch, and by default one fetch carries all the partitions that it follows on a broker;"
          + " reads are plain fetch requests. Unlike Kafka's defaults: session, heartbeat,"
          + " lag and fetch wait scaled to failureDetection, a producer request timeout of 5/3 of it"
          + " but at least 1 s (a paused leader stops writes for that long), size limits from"
          + " rvi's settings, a 10 ms fetch backoff, no controller linger, a 2 MiB compaction"
          + " buffer, no automatic topic creation, and a producer that never blocks";

  /** Maps each parity item to a pattern that matches the Kafka keys that override the item. */
  private static final Map<ParityItem, String> CHANGED_BY =
      Map.of(
          ParityItem.LINGER, "producer\\.linger\\.ms",
          ParityItem.BATCH_BYTES, "producer\\.batch\\.size",
          ParityItem.IN_FLIGHT, "producer\\.max\\.in\\.flight\\..*",
          ParityItem.PENDING_BYTES, "producer\\.buffer\\.memory",
          ParityItem.RECORD_BYTES_MAX,
              "(message\\.max|socket\\.request\\.max)\\.bytes|producer\\.max\\.request\\.size",
          ParityItem.REQUEST_DEADLINE, "producer\\.delivery\\.timeout\\.ms",
          ParityItem.RETRIES, "producer\\.retries",
          ParityItem.RETRY_PAUSE, "producer\\.((retry|reconnect)\\.backoff|request\\.timeout)\\..*",
          ParityItem.LEADER_BALANCE, "(auto\\.leader\\.rebalance|leader\\.imbalance)\\..*");

  private static final String SEGMENT_KEYS =
      "log\\.(roll\\..*|(segment|index\\.size\\.max)\\.bytes)";

  private KafkaParity() {}

  static Map<ParityItem, String> effective(Settings settings) {
    Map<ParityItem, String> stated = ParityItem.ofCommon(settings);
    if (settings.get(CommonSettings.FLUSH) == Flush.NONE) {
      stated.put(
          ParityItem.UNAWAITED_FSYNC,
          "left to the system until a segment is full" + overrides(settings, SEGMENT_KEYS));
    }
    if (!settings.get(CommonSettings.LINGER).isZero()) {
      long ms = settings.get(CommonSettings.LINGER).toMillis();
      stated.put(ParityItem.LINGER, ms + "ms, also when idle");
    }
    stated.put(ParityItem.FAILURE_DETECTION, detection(settings));
    stated.put(ParityItem.COMPRESSION, compression(settings));
    stated.put(ParityItem.STALL_MAX, "no limit");
    stated.put(ParityItem.RETRIES, "until request.deadline");
    stated.put(
        ParityItem.LEADER_PLACEMENT,
        "spread evenly over nodes at creation; rvi cannot spread them again after warm-up");
    stated.put(ParityItem.LEADER_BALANCE, KafkaSettings.balanceSeconds(settings) * 1_000 + "ms");
    stated.put(
        ParityItem.RETRY_PAUSE,
        "2 ms, doubling up to 100 ms; an attempt ends after "
            + KafkaSettings.producer(settings).get("request.timeout.ms")
            + " ms");
    stated.put(ParityItem.ACK_POINT, "every replica of the in-sync set");
    stated.put(ParityItem.TRANSPORT, "Kafka's protocol over TCP");
    stated.put(ParityItem.IMPLEMENTATION, IMPLEMENTATION + overrides(settings, ".*"));
    CHANGED_BY.forEach(
        (item, keys) -> stated.merge(item, overrides(settings, keys), String::concat));
    return stated;
  }

  static Duration meanDetection(Settings settings) {
    long asked = settings.get(CommonSettings.FAILURE_DETECTION).toMillis();
    long found = KafkaSettings.detectionMs(settings);
    // Timers are whole milliseconds, so a derived session timeout may be off by one.
    return Duration.ofMillis(Math.abs(found - asked) <= 1 ? asked : found);
  }

  private static String detection(Settings settings) {
    long mean = meanDetection(settings).toMillis();
    // The leader checks for lagging followers twice per replica.lag.time.max, and may evict a
    // follower from the ISR before the controller fences that follower.
    long evicted = settings.get(KafkaSettings.LAG).toMillis() * 5 / 4;
    return mean
        + "ms"
        + (evicted > 0 && evicted < mean ? " but " + evicted + "ms for followers" : "");
  }

  /**
   * Describes the compression in effect. The topics that rvi creates have no settings of their own,
   * so they use the brokers' codec.
   */
  private static String compression(Settings settings) {
    Map<String, String> given = KafkaSettings.nativeKeys(settings);
    String sent = given.getOrDefault("producer.compression.type", "none").trim();
    String topic = given.getOrDefault("compression.type", "producer").trim();
    String stored =
        switch (topic) {
          case "producer" -> sent;
          case "uncompressed" -> "none";
          default -> topic;
        };
    return sent.equals(stored) ? sent : sent + " from the producer and " + stored + " in the log";
  }

  private static String overrides(Settings settings, String keys) {
    return NativeKeys.changes(settings).entrySet().stream()
        .filter(entry -> entry.getKey().matches(keys))
        .map(entry -> "; overridden by " + entry.getKey() + "=" + entry.getValue())
        .collect(Collectors.joining());
  }
}
