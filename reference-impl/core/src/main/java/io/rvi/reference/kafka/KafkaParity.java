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
          + " rvi's settings, a 10 ms fetch backoff, no controller linger, 2 MiB for each"
          + " compaction thread, no automatic topic creation, and a producer that never blocks";

  /** The default of Kafka's leader.imbalance.check.interval.seconds. */
  private static final long BALANCE_SECONDS = 300;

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
    stateProducer(settings, stated);
    stated.put(ParityItem.FAILURE_DETECTION, detection(settings));
    stated.put(ParityItem.COMPRESSION, compression(settings));
    stated.put(ParityItem.STALL_MAX, "no limit");
    stated.put(
        ParityItem.LEADER_PLACEMENT,
        "spread evenly over nodes at creation; rvi cannot spread them again after warm-up");
    stated.put(ParityItem.LEADER_BALANCE, balanceSeconds(settings) * 1_000 + "ms");
    stated.put(ParityItem.ACK_POINT, "every replica of the in-sync set");
    stated.put(ParityItem.TRANSPORT, "Kafka's protocol over TCP");
    stated.put(ParityItem.IMPLEMENTATION, IMPLEMENTATION + overrides(settings, ".*"));
    return stated;
  }

  /**
   * States the values in effect, whichever key gave them. A native size limit can cap a batch, but
   * leaves record.bytes.max alone, because {@link NativeKeys#checkRecordSize} refuses a load whose
   * records would reach it.
   */
  private static void stateProducer(Settings settings, Map<ParityItem, String> stated) {
    Map<String, String> producer = KafkaSettings.producer(settings);
    long lingerMs = KafkaSettings.number(producer, "linger.ms");
    stated.put(ParityItem.LINGER, lingerMs == 0 ? "0ms" : lingerMs + "ms, also when idle");
    long batch = KafkaSettings.number(producer, "batch.size");
    stated.put(ParityItem.BATCH_BYTES, Math.min(batch, NativeKeys.batchLimit(settings)) + "B");
    stated.put(
        ParityItem.IN_FLIGHT,
        Long.toString(KafkaSettings.number(producer, KafkaSettings.IN_FLIGHT)));
    long buffer = KafkaSettings.number(producer, "buffer.memory");
    stated.put(
        ParityItem.PENDING_BYTES,
        Math.min(buffer, settings.get(CommonSettings.PENDING_BYTES)) + "B");
    long deliveryMs = KafkaSettings.number(producer, "delivery.timeout.ms");
    if (deliveryMs != settings.get(CommonSettings.REQUEST_DEADLINE).toMillis()) {
      stated.put(ParityItem.REQUEST_DEADLINE, deliveryMs + "ms");
    }
    long pauseMaxMs = KafkaSettings.number(producer, "retry.backoff.max.ms");
    long pauseMs = Math.min(pauseMaxMs, KafkaSettings.number(producer, "retry.backoff.ms"));
    long retries =
        producer.containsKey("retries")
            ? KafkaSettings.number(producer, "retries")
            : Integer.MAX_VALUE;
    // Kafka's jitter shortens a pause by at most a fifth.
    boolean canRunOut = retries < Integer.MAX_VALUE && 0.8 * retries * pauseMs < deliveryMs;
    stated.put(
        ParityItem.RETRIES, canRunOut ? "at most " + retries + " times" : "until request.deadline");
    stated.put(
        ParityItem.RETRY_PAUSE,
        "%s ms, doubling up to %s ms; an attempt ends after %s ms"
            .formatted(pauseMs, pauseMaxMs, KafkaSettings.number(producer, "request.timeout.ms")));
  }

  private static long balanceSeconds(Settings settings) {
    Map<String, String> server = KafkaSettings.server(settings);
    return Boolean.parseBoolean(server.getOrDefault("auto.leader.rebalance.enable", "true").trim())
        ? NativeKeys.amount(server, "leader.imbalance.check.interval.seconds")
            .orElse(BALANCE_SECONDS)
        : 0;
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
