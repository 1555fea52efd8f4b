package io.rvi.reference.kafka;

import io.rvi.api.Flush;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The settings of backend {@code kafka}, and the native Kafka configuration derived from them. */
public final class KafkaSettings {
  /** The prefix of the producer's native keys. All other native keys go to the servers. */
  public static final String PRODUCER = "producer.";

  /** The prefix of a consumer's native keys, which are recognized only to be refused. */
  public static final String CONSUMER = "consumer.";

  /** {@code min.insync.replicas}. */
  public static final Setting<Integer> MIN_INSYNC_REPLICAS =
      new Setting<>(
          "min.insync.replicas",
          SettingType.INT,
          "1",
          "Minimum ISR size for accepting and committing appends.",
          value -> value < 1 || value > 100 ? "must be 1 to 100" : "");

  static final Setting<Duration> HEARTBEAT =
      derivable(
          "broker.heartbeat.interval",
          "Time between a broker's heartbeats; 0ms uses a sixth of failureDetection, at most 2s.");

  static final Setting<Duration> SESSION =
      derivable(
          "broker.session.timeout",
          "The controller fences a broker that is silent for this long; 0ms derives it from"
              + " failureDetection.");

  static final Setting<Duration> LAG =
      derivable(
          "replica.lag.time.max",
          "A follower that has not caught up for 1 to 1.5 times this long leaves the ISR; 0ms uses"
              + " the session timeout.");

  static final Setting<Duration> FETCH_WAIT =
      derivable(
          "replica.fetch.wait.max",
          "How long a leader holds a fetch that finds no records; 0ms uses a quarter of"
              + " replica.lag.time.max, at most 500ms.");

  private static final List<Setting<Duration>> TIMERS =
      List.of(HEARTBEAT, SESSION, LAG, FETCH_WAIT);

  static final List<Setting<?>> ALL =
      Stream.<List<? extends Setting<?>>>of(
              CommonSettings.all(),
              List.of(MIN_INSYNC_REPLICAS),
              TIMERS,
              List.of(Setting.passThrough("Any other key of Kafka's servers or producer.")))
          .<Setting<?>>flatMap(List::stream)
          .toList();

  /** The producer's counterpart of inFlight. */
  static final String IN_FLIGHT = "max.in.flight.requests.per.connection";

  /** An upper bound on the header bytes of a batch with one record. */
  private static final int FRAMING_BYTES = 1 << 10;

  private static final int IDEMPOTENT_IN_FLIGHT_MAX = 5;

  /**
   * The producer's buffer.memory, set so high that the pendingBytes limit is always reached first.
   * Kafka treats the value as a limit and does not allocate it. Every open or in-flight batch takes
   * a whole buffer, so the worst case is 6 buffers of 16 MiB for each of 10,000 partitions.
   */
  private static final long BUFFER_MEMORY = 1L << 40;

  private KafkaSettings() {}

  private static Setting<Duration> derivable(String key, String meaning) {
    return new Setting<>(
        key,
        SettingType.DURATION,
        "0ms",
        meaning,
        value ->
            value.compareTo(Duration.ofMinutes(10)) > 0 || value.toNanos() % 1_000_000 != 0
                ? "must be whole milliseconds, at most 10min"
                : "");
  }

  /** The keys that are passed through to Kafka, as the user wrote them. */
  static Map<String, String> nativeKeys(Settings settings) {
    Map<String, String> given = settings.given();
    ALL.forEach(setting -> given.remove(setting.key()));
    return given;
  }

  /**
   * Whether a native key belongs to the producer. Some server keys, such as producer.id.*, have the
   * same prefix.
   */
  public static boolean isProducerKey(String key) {
    return key.startsWith(PRODUCER) && !key.matches("producer\\.(id|purgatory)\\..*");
  }

  /**
   * Returns the mean time from a broker's crash until it is fenced. The controller checks for
   * expired sessions eight times per session timeout.
   */
  static long detectionMs(Settings settings) {
    return Math.round(sessionMs(settings) * 17 / 16.0 - heartbeatMs(settings) / 2.0);
  }

  private static long heartbeatMs(Settings settings) {
    long detection = settings.get(CommonSettings.FAILURE_DETECTION).toMillis();
    return orElse(settings, HEARTBEAT, Math.min(2_000, detection / 6));
  }

  private static long sessionMs(Settings settings) {
    long detection = settings.get(CommonSettings.FAILURE_DETECTION).toMillis();
    return orElse(
        settings, SESSION, Math.round((detection + heartbeatMs(settings) / 2.0) * 16 / 17));
  }

  private static long orElse(Settings settings, Setting<Duration> setting, long derivedMs) {
    long given = settings.get(setting).toMillis();
    return given == 0 ? derivedMs : given;
  }

  /** Returns the effective value of each timer in milliseconds, by setting key. */
  static Map<String, Long> timers(Settings settings) {
    long heartbeat = heartbeatMs(settings);
    long session = sessionMs(settings);
    long lag = orElse(settings, LAG, session);
    long wait = orElse(settings, FETCH_WAIT, Math.max(1, Math.min(500, lag / 4)));
    if (2 * heartbeat > session) {
      throw new SettingException(
          (settings.get(SESSION).isZero() ? HEARTBEAT : SESSION).key(),
          "a session of " + session + "ms must span two heartbeats of " + heartbeat + "ms");
    }
    if (wait >= lag) {
      throw new SettingException(
          (settings.get(FETCH_WAIT).isZero() ? LAG : FETCH_WAIT).key(),
          "a fetch wait of " + wait + "ms must be below the lag limit of " + lag + "ms");
    }
    return Map.of(
        HEARTBEAT.key(), heartbeat, SESSION.key(), session, LAG.key(), lag, FETCH_WAIT.key(), wait);
  }

  /** The leader imbalance check interval, rounded up to whole seconds. 0 disables the check. */
  private static long balanceSeconds(Settings settings) {
    return (settings.get(CommonSettings.LEADER_BALANCE).toMillis() + 999) / 1_000;
  }

  /** The configuration that brokers and controllers share: everything except ids and addresses. */
  static Map<String, String> server(Settings settings) {
    return withNativeKeys(derivedServer(settings), settings, false);
  }

  private static Map<String, Object> derivedServer(Settings settings) {
    if (settings.get(CommonSettings.REPLICATION_WINDOW) > 1) {
      throw new SettingException(
          CommonSettings.REPLICATION_WINDOW.key(),
          "a Kafka follower has one fetch in flight; use 0 or 1");
    }
    Map<String, Object> config = new TreeMap<>();
    timers(settings).forEach((key, ms) -> config.put(key + ".ms", ms));
    config.put(MIN_INSYNC_REPLICAS.key(), settings.get(MIN_INSYNC_REPLICAS));
    if (settings.get(CommonSettings.FLUSH) != Flush.NONE) {
      config.put("log.flush.interval.messages", 1);
    }
    config.put("message.max.bytes", batchBytesMax(settings));
    long balance = balanceSeconds(settings);
    if (balance == 0) {
      config.put("auto.leader.rebalance.enable", false);
    } else {
      config.put("leader.imbalance.check.interval.seconds", balance);
    }
    config.put("auto.create.topics.enable", false);
    // The defaults of these two delays, 1 s and 25 ms, suit a session timeout of 9 s. Here they
    // would dominate the failover time.
    config.put("replica.fetch.backoff.ms", 10);
    config.put("controller.quorum.append.linger.ms", 0);
    // The default takes 128 MiB of the heap for compaction, which no topic here uses. Kafka
    // requires more than 1 MiB for each cleaner thread.
    long cleaners = NativeKeys.amount(nativeKeys(settings), "log.cleaner.threads").orElse(1);
    config.put("log.cleaner.dedupe.buffer.size", Math.max(1, cleaners) * (2 << 20));
    return config;
  }

  /** The producer's configuration, apart from its name and addresses. */
  static Map<String, String> producer(Settings settings) {
    Map<String, String> merged = withNativeKeys(derivedProducer(settings), settings, true);
    requireConsistent(merged, settings);
    return merged;
  }

  /**
   * Like {@link #producer}, but lowers the request timeout to fit this client's deadline. A timeout
   * that the user has set suits the run's deadline, but the harness gives shorter deadlines to the
   * clients with which it observes the cluster and reads the log.
   */
  static Map<String, String> clientProducer(Settings settings) {
    Map<String, String> merged = withNativeKeys(derivedProducer(settings), settings, true);
    long leftMs =
        settings.get(CommonSettings.REQUEST_DEADLINE).toMillis() - number(merged, "linger.ms");
    boolean deadlineLimits = !nativeKeys(settings).containsKey(PRODUCER + "delivery.timeout.ms");
    if (deadlineLimits && leftMs > 0 && number(merged, "request.timeout.ms") > leftMs) {
      merged.put("request.timeout.ms", Long.toString(leftMs));
    }
    requireConsistent(merged, settings);
    return merged;
  }

  /**
   * Returns the configuration that rvi would set if the user gave no native keys. Each key is
   * written as a user would write it, so producer keys start with {@code producer.}.
   */
  static Map<String, String> derived(Settings settings) {
    Map<String, String> texts = new TreeMap<>();
    derivedServer(settings).forEach((key, value) -> texts.put(key, value.toString()));
    derivedProducer(settings).forEach((key, value) -> texts.put(PRODUCER + key, value.toString()));
    return texts;
  }

  private static Map<String, Object> derivedProducer(Settings settings) {
    long deadline = settings.get(CommonSettings.REQUEST_DEADLINE).toMillis();
    long linger = settings.get(CommonSettings.LINGER).toMillis();
    if (linger >= deadline) {
      throw new SettingException(CommonSettings.LINGER.key(), "must be below request.deadline");
    }
    if (settings.get(CommonSettings.IN_FLIGHT) > IDEMPOTENT_IN_FLIGHT_MAX) {
      throw new SettingException(
          CommonSettings.IN_FLIGHT.key(), "Kafka's idempotent producer allows at most 5");
    }
    Map<String, Object> config = new TreeMap<>();
    config.put("acks", "all");
    config.put("enable.idempotence", true);
    config.put("linger.ms", linger);
    config.put("batch.size", settings.get(CommonSettings.BATCH_BYTES));
    config.put(IN_FLIGHT, inFlight(settings));
    config.put("max.request.size", batchBytesMax(settings));
    config.put("buffer.memory", BUFFER_MEMORY);
    config.put("delivery.timeout.ms", deadline);
    // The producer gives up on a request to a silent leader only when request.timeout.ms expires.
    // The timeout is long enough that the new leader should be known by then.
    long attempt = Math.max(1_000, detectionMs(settings) * 5 / 3);
    long request = Math.min(attempt, deadline - linger);
    config.put("request.timeout.ms", request);
    // With the default of 10 s, one connection attempt to a silent leader would use up the
    // deadline.
    config.put("socket.connection.setup.timeout.ms", request);
    config.put("retry.backoff.ms", 2);
    config.put("retry.backoff.max.ms", 100);
    // Keep Kafka's default. The producer waits for a pending connection before it asks another
    // broker for metadata, so reconnecting to a silent leader at once can cost a second request
    // timeout.
    config.put("reconnect.backoff.ms", 50);
    config.put("reconnect.backoff.max.ms", 100);
    // With these settings, send never blocks and the producer keeps an idle topic's metadata.
    config.put("max.block.ms", 0);
    config.put("metadata.max.idle.ms", Duration.ofDays(365).toMillis());
    // Keep Kafka's default. Metadata omits fenced brokers, so the producer may know only the one
    // that fails next.
    config.put("metadata.recovery.strategy", "rebootstrap");
    return config;
  }

  /**
   * A broker serves a connection's requests one at a time, and with fsync each takes a flush on the
   * leader and then one on the followers. Further requests in flight would only queue, each for
   * flushes of its own. With one, the records that arrive meanwhile share the next request.
   */
  private static int inFlight(Settings settings) {
    boolean syncs = settings.get(CommonSettings.FLUSH) != Flush.NONE;
    return syncs && !settings.isSet(CommonSettings.IN_FLIGHT)
        ? 1
        : settings.get(CommonSettings.IN_FLIGHT);
  }

  /**
   * Rejects combinations of values that the producer's constructor would refuse, even though each
   * value is valid by itself.
   */
  private static void requireConsistent(Map<String, String> producer, Settings settings) {
    if (producer.containsKey("retries") && number(producer, "retries") < 1) {
      throw new SettingException(
          PRODUCER + "retries", "Kafka's idempotent producer needs at least 1");
    }
    if (number(producer, IN_FLIGHT) > IDEMPOTENT_IN_FLIGHT_MAX) {
      throw new SettingException(
          PRODUCER + IN_FLIGHT, "Kafka's idempotent producer allows at most 5");
    }
    long delivery = number(producer, "delivery.timeout.ms");
    long linger = number(producer, "linger.ms");
    long request = number(producer, "request.timeout.ms");
    if (delivery - linger < request) {
      // The derived values are always consistent, so the user must have set one of these.
      String key =
          Stream.of("request.timeout.ms", "linger.ms", "delivery.timeout.ms")
              .map(PRODUCER::concat)
              .filter(nativeKeys(settings)::containsKey)
              .findFirst()
              .orElseThrow();
      throw new SettingException(
          key,
          "linger.ms (%s) plus request.timeout.ms (%s) must not exceed delivery.timeout.ms (%s),"
                  .formatted(linger, request, delivery)
              + " which defaults to request.deadline");
    }
  }

  static long number(Map<String, String> producer, String key) {
    String text = producer.getOrDefault(key, "");
    try {
      return Long.parseLong(text.trim());
    } catch (NumberFormatException e) {
      throw new SettingException(PRODUCER + key, "must be a whole number, not \"" + text + "\"");
    }
  }

  private static int batchBytesMax(Settings settings) {
    int record = settings.get(CommonSettings.RECORD_BYTES_MAX);
    return Math.max(1 << 20, Math.max(record, settings.get(CommonSettings.BATCH_BYTES)))
        + FRAMING_BYTES;
  }

  private static Map<String, String> withNativeKeys(
      Map<String, Object> config, Settings settings, boolean isProducer) {
    Map<String, String> texts = new TreeMap<>();
    config.forEach((key, value) -> texts.put(key, value.toString()));
    NativeKeys.changes(settings)
        .forEach(
            (key, value) -> {
              if (isProducerKey(key) == isProducer) {
                texts.put(isProducer ? key.substring(PRODUCER.length()) : key, value);
              }
            });
    return texts;
  }
}
