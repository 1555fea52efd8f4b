package io.rvi.reference.kafka;

import io.rvi.api.Flush;
import io.rvi.common.RetentionLimits;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Decides which of the user's native keys change Kafka's configuration, and which must not. A
 * native key is one of Kafka's own configuration keys, which rvi passes through.
 */
final class NativeKeys {
  /**
   * The broker defaults that never apply, because rvi creates every topic with explicit counts.
   * Each is mapped to the parameter that replaces it.
   */
  static final Map<String, String> SUPERSEDED =
      Map.of("num.partitions", "partitions", "default.replication.factor", "replicas");

  private static final String UNCLEAN_ELECTION = "unclean.leader.election.enable";
  private static final String CLEANUP_POLICY = "log.cleanup.policy";
  private static final String RECOVERY = "producer.metadata.recovery.strategy";

  /**
   * The keys that can make a segment roll earlier, with their defaults. They affect durability,
   * because Kafka fsyncs a segment when it rolls.
   */
  private static final Map<String, Long> SEGMENT_LIMITS =
      Map.of(
          "log.roll.ms",
          Duration.ofDays(7).toMillis(),
          "log.roll.hours",
          Duration.ofDays(7).toHours(),
          "log.segment.bytes",
          1L << 30,
          "log.index.size.max.bytes",
          10L << 20);

  /**
   * Patterns of the keys that the user must not change, each mapped to the reason. The patterns do
   * not overlap.
   */
  private static final Map<String, String> RESERVED =
      Map.of(
          "(node|broker)\\.id|process\\.roles|(metadata\\.)?log\\.dirs?"
              + "|controller\\.quorum\\.(voters|bootstrap\\.servers)"
              + "|(advertised\\.)?listeners|(.*\\.)?listener\\..*"
              + "|(producer\\.)?((ssl|sasl|security)\\..*|config\\.providers.*)"
              + "|delegation\\.token\\..*|password\\.encoder\\..*"
              + "|producer\\.(bootstrap\\.servers|client\\.id)",
          "rvi assigns identities, directories and plaintext listeners; remove the key",
          "producer\\.(acks|enable\\.idempotence)",
          "rvi needs acks=all and enable.idempotence=true, because each append must commit once"
              + " at a known offset; remove the key",
          "producer\\.(transactional\\.id|max\\.block\\.ms"
              + "|(key|value)\\.serializer|metadata\\.max\\.idle\\.ms)",
          "appends must not block, and must commit once at dense offsets; remove the key",
          // The scheduler's interval is reserved too, because it is the default of
          // log.flush.interval.ms.
          "log\\.flush\\.(scheduler\\.)?interval\\..*",
          "results are labelled with their flush class; remove the key, and set flush=each for an"
              + " fsync per request or flush=none for none",
          "consumer\\..*",
          "reads are plain fetch requests, so no consumer is configured; remove the key",
          "(broker\\.(heartbeat\\.interval|session\\.timeout)"
              + "|replica\\.(lag\\.time|fetch\\.wait)\\.max)\\.ms",
          "write the key without .ms, and the value with its unit");

  private static final String BYTES = "org.apache.kafka.common.serialization.ByteArraySerializer";

  /** The effective values of keys that rvi's derived configuration does not set. */
  private static final Map<String, String> IMPLICIT =
      Map.of(
          "log.flush.interval.messages",
          Long.toString(Long.MAX_VALUE),
          "log.flush.interval.ms",
          Long.toString(Long.MAX_VALUE),
          "log.flush.scheduler.interval.ms",
          Long.toString(Long.MAX_VALUE),
          "auto.leader.rebalance.enable",
          "true",
          "producer.retries",
          Integer.toString(Integer.MAX_VALUE),
          "producer.security.protocol",
          "PLAINTEXT",
          "producer.key.serializer",
          BYTES,
          "producer.value.serializer",
          BYTES);

  /** The limits that a batch of one record must not exceed. */
  private static final List<String> SIZE_LIMITS =
      List.of(
          "message.max.bytes",
          "log.segment.bytes",
          "socket.request.max.bytes",
          "producer.max.request.size",
          "producer.buffer.memory");

  /**
   * The overhead of a batch with one record: 61 bytes for the batch header, plus the producer's
   * upper bound for the record's framing.
   */
  private static final int RECORD_OVERHEAD_BYTES = 61 + 28;

  /** An upper bound on the overhead of a produce request with one batch. */
  private static final int REQUEST_OVERHEAD_BYTES = 512;

  private NativeKeys() {}

  /**
   * Returns the user's native keys that change something, omitting those that are set to the value
   * already in effect.
   *
   * @throws SettingException if a changed key is reserved; it lists all such keys
   */
  static Map<String, String> changes(Settings settings) {
    Map<String, String> changes = unlikeRvis(settings);
    SettingException.throwIfAny(refusals(changes));
    return changes;
  }

  /** Returns an error for each of these keys that the user must not change. */
  static List<SettingException> refusals(Map<String, String> changes) {
    List<SettingException> refusals = new ArrayList<>();
    for (String key : changes.keySet()) {
      RESERVED.forEach(
          (pattern, reason) -> {
            if (key.matches(pattern)) {
              refusals.add(new SettingException(key, reason));
            }
          });
    }
    if (changes.getOrDefault(CLEANUP_POLICY, "").contains("compact")) {
      refusals.add(
          new SettingException(
              CLEANUP_POLICY,
              "a compacted topic refuses records without a key, and rvi's have none; remove the key"));
    }
    return refusals;
  }

  /** Returns a key's value if it is a whole number. Kafka itself judges any other text. */
  static OptionalLong amount(Map<String, String> config, String key) {
    String text = config.getOrDefault(key, "").trim();
    return text.matches("\\d{1,18}") ? OptionalLong.of(Long.parseLong(text)) : OptionalLong.empty();
  }

  /** The size of the largest batch that the user's native size limits let through. */
  static long batchLimit(Settings settings) {
    Map<String, String> given = KafkaSettings.nativeKeys(settings);
    return SIZE_LIMITS.stream()
        .mapToLong(key -> amount(given, key).orElse(Long.MAX_VALUE) - overheadOfBatch(key))
        .min()
        .orElseThrow();
  }

  private static long overheadOfBatch(String sizeLimit) {
    return sizeLimit.startsWith("socket.") ? REQUEST_OVERHEAD_BYTES : 0;
  }

  /** Like {@link #changes}, but includes reserved keys. */
  static Map<String, String> unlikeRvis(Settings settings) {
    Map<String, String> inEffect = new HashMap<>(IMPLICIT);
    inEffect.putAll(KafkaSettings.derived(settings));
    Map<String, String> changes = KafkaSettings.nativeKeys(settings);
    changes.entrySet().removeIf(one -> standard(one).equalsIgnoreCase(inEffect.get(one.getKey())));
    return changes;
  }

  /**
   * Converts a size or a duration with its unit to the bare number that Kafka reads. Any other text
   * is returned unchanged, for Kafka to judge.
   */
  static String inKafkasUnits(String key, String text) {
    if (!text.matches(".*\\p{L}")) {
      return text;
    }
    long amount;
    try {
      if (key.matches(".*\\b(bytes|size|memory)\\b.*")) {
        amount = SettingType.LARGE_BYTES.parse(text);
      } else if (key.endsWith(".ms")
          && SettingType.DURATION.parse(text).toNanosPart() % 1_000_000 == 0) {
        amount = TimeUnit.MILLISECONDS.convert(SettingType.DURATION.parse(text));
      } else {
        return text;
      }
    } catch (IllegalArgumentException noQuantity) {
      return text;
    }
    // In rvi, a retention of 0B or 0ms keeps everything. In Kafka, 0 would keep nothing.
    boolean isRetention =
        key.equals(RetentionLimits.BYTES.key()) || key.equals(RetentionLimits.AGE.key());
    return isRetention && amount == 0 ? "-1" : Long.toString(amount);
  }

  private static String standard(Map.Entry<String, String> entry) {
    String value = entry.getValue().trim();
    return entry.getKey().equals("producer.acks") && value.equals("-1") ? "all" : value;
  }

  /**
   * Describes, by key, the settings that make records more or less durable than the {@code flush}
   * setting implies.
   */
  static Map<String, String> durabilityChanges(Settings settings) {
    Map<String, String> given = KafkaSettings.nativeKeys(settings);
    Map<String, String> changes = new TreeMap<>();
    if (Boolean.parseBoolean(given.getOrDefault(UNCLEAN_ELECTION, "").trim())) {
      changes.put(UNCLEAN_ELECTION, "unclean leader election");
    }
    if (settings.get(CommonSettings.FLUSH) == Flush.NONE) {
      SEGMENT_LIMITS.forEach(
          (key, standard) -> {
            String value = given.getOrDefault(key, "").trim();
            if (value.matches("\\d{1,18}") && Long.parseLong(value) < standard) {
              changes.put(key, "more frequent background fsyncs (" + key + "=" + value + ")");
            }
          });
    }
    return changes;
  }

  /** Describes the accepted keys that can make Kafka look worse than it is. */
  static List<String> warnings(Settings settings) {
    String recovery = KafkaSettings.nativeKeys(settings).getOrDefault(RECOVERY, "");
    return recovery.trim().equalsIgnoreCase("none")
        ? List.of(
            "with "
                + RECOVERY
                + "=none, a producer that knows only failed brokers never finds the new leader, so"
                + " writes may stay stopped on an available partition; remove the key unless your"
                + " own producers set it")
        : List.of();
  }

  /**
   * Checks that a record fits the native size limits. Kafka validates non-numeric values itself.
   */
  static void checkRecordSize(Settings settings, int recordBytes) {
    Map<String, String> given = KafkaSettings.nativeKeys(settings);
    for (String key : SIZE_LIMITS) {
      long limit = amount(given, key).orElse(Long.MAX_VALUE);
      long needed = recordBytes + RECORD_OVERHEAD_BYTES + overheadOfBatch(key);
      if (limit < needed) {
        throw new SettingException(
            key,
            "no record fits in %s bytes; raise it to at least %s, or lower recordBytes"
                .formatted(limit, needed));
      }
    }
    Map<String, String> all = new HashMap<>(KafkaSettings.derived(settings));
    all.putAll(given);
    long batch = amount(all, "producer.batch.size").orElse(0);
    if (amount(all, "producer.buffer.memory").orElse(Long.MAX_VALUE) < batch) {
      throw new SettingException(
          "producer.buffer.memory",
          "no batch of " + batch + " bytes fits in it; raise it, or lower batchBytes");
    }
  }
}
