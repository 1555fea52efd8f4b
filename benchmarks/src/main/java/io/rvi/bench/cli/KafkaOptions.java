package io.rvi.bench.cli;

import java.util.Map;
import java.util.function.Consumer;

/**
 * Applies the system properties in {@code KAFKA_OPTS}. The launcher does not pass this variable to
 * the JVM, for two reasons. The variable may contain passwords, and on a broker's machine it often
 * starts a Java agent on a port that is already in use.
 */
final class KafkaOptions {
  private KafkaOptions() {}

  /**
   * Sets the system properties that {@code KAFKA_OPTS} defines, and reports each ignored word to
   * {@code notes}. The variable is split at every space, as in Kafka's scripts.
   */
  static void apply(Map<String, String> environment, Consumer<String> notes) {
    String[] words = environment.getOrDefault("KAFKA_OPTS", "").strip().split("\\s+", -1);
    for (int i = 0; i < words.length; i++) {
      if (words[i].matches("-D[^=].*")) {
        String[] parts = words[i].substring(2).split("=", 2);
        System.setProperty(parts[0], parts.length == 2 ? parts[1] : "");
      } else if (!words[i].isEmpty()) {
        notes.accept(
            "word " + (i + 1) + " of KAFKA_OPTS is ignored, because it is not a -D option");
      }
    }
  }
}
