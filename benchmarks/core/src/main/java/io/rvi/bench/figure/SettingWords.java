package io.rvi.bench.figure;

import io.rvi.bench.plan.Cell;
import io.rvi.spi.CommonSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Describes the settings of a cell as conditions of its figures. */
public final class SettingWords {
  /** The timers that decide a stall of Kafka, with the values that Kafka 4 has by default. */
  private static final Map<String, String> KAFKA_TIMERS =
      Map.ofEntries(
          Map.entry("broker.heartbeat.interval", "2s"),
          Map.entry("broker.session.timeout", "9s"),
          Map.entry("controller.quorum.append.linger.ms", "25"),
          Map.entry("producer.reconnect.backoff.max.ms", "1000"),
          Map.entry("producer.request.timeout.ms", "30000"),
          Map.entry("producer.retry.backoff.max.ms", "1000"),
          Map.entry("producer.retry.backoff.ms", "100"),
          Map.entry("producer.socket.connection.setup.timeout.ms", "10000"),
          Map.entry("replica.fetch.backoff.ms", "1000"),
          Map.entry("replica.fetch.wait.max", "500ms"),
          Map.entry("replica.lag.time.max", "30s"));

  private SettingWords() {}

  /** Lists the settings, except min ISR and the detection time, which have their own phrases. */
  public static List<String> of(Cell cell) {
    Map<String, String> others = new TreeMap<>(cell.settings());
    others.remove(Cell.MIN_IN_SYNC);
    others.remove(CommonSettings.FAILURE_DETECTION.key());
    List<String> phrases = new ArrayList<>();
    if (hasKafkasTimers(cell)) {
      others.keySet().removeAll(KAFKA_TIMERS.keySet());
      phrases.add("Kafka's default timeouts and backoffs");
    }
    others.forEach((key, value) -> phrases.add(key + "=" + value));
    return phrases;
  }

  /** Whether a cell's settings give Kafka back its own timeouts and backoffs. */
  public static boolean hasKafkasTimers(Cell cell) {
    return cell.backend().equals("kafka")
        && cell.settings().entrySet().containsAll(KAFKA_TIMERS.entrySet());
  }
}
