package io.rvi.bench.config;

import java.util.Map;
import java.util.Optional;

/**
 * Says what became of the well-known keys of Kafka that no backend takes. Most are missing from
 * Kafka's own lists, because Kafka 4 or an earlier release removed them.
 */
final class ForeignKeys {
  /** Patterns of keys, each mapped to its advice. The patterns do not overlap. */
  private static final Map<String, String> ADVICE =
      Map.of(
          "(producer\\.|consumer\\.)?bootstrap\\.servers|(metadata\\.)?broker\\.list",
          "a run starts its own brokers, so remove the key; to measure that cluster, use rvi attach",
          "(advertised\\.)?(port|host\\.name)",
          "rvi assigns addresses and ports; remove the key",
          "zookeeper\\.connect",
          "Kafka 4 uses no ZooKeeper, so remove the key; to run the backend isr on an ensemble of"
              + " yours, set zookeeper",
          "zookeeper\\.(connection\\.timeout\\.ms|sync\\.time\\.ms|set\\.acl|clientCnxnSocket"
              + "|max\\.in\\.flight\\.requests|ssl\\..*|metadata\\.migration\\..*)"
              + "|broker\\.id\\.generation\\.enable|reserved\\.broker\\.max\\.id"
              + "|control\\.plane\\.listener\\.name"
              + "|controlled\\.shutdown\\.(max\\.retries|retry\\.backoff\\.ms)",
          "Kafka 4 removed this key along with ZooKeeper; remove the key",
          "inter\\.broker\\.protocol\\.version|(log\\.)?message\\.(format\\.version"
              + "|downconversion\\.enable|timestamp\\.difference\\.max\\.ms)"
              + "|leader\\.imbalance\\.per\\.broker\\.percentage|offsets\\.commit\\.required\\.acks"
              + "|(producer\\.)?auto\\.include\\.jmx\\.reporter|quota\\.(producer|consumer)\\.default"
              + "|replica\\.lag\\.max\\.messages|delegation\\.token\\.master\\.key",
          "Kafka 4 no longer has this key; remove the key");

  private ForeignKeys() {}

  /** Returns the advice for a key, with or without the prefix {@code kafka.}, or empty if none. */
  static Optional<String> advice(String typed) {
    String key = typed.replaceFirst("^kafka\\.", "");
    return ADVICE.entrySet().stream()
        .filter(one -> key.matches(one.getKey()))
        .map(Map.Entry::getValue)
        .findFirst();
  }
}
