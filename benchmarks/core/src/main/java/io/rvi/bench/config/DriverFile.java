package io.rvi.bench.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Recognizes a driver file of the OpenMessaging Benchmark, and says which keys replace it. */
final class DriverFile {
  private static final Map<String, String> KEYS =
      Map.of(
          "driverClass", "set backend",
          "replicationFactor", "set replicas",
          "topicConfig",
              "set kafka.KEY with the broker's name for each key, such as kafka.min.insync.replicas;"
                  + " for flush.messages=1, set flush=each",
          "producerConfig", "set kafka.producer.KEY, such as kafka.producer.linger.ms",
          "commonConfig", "set kafka.producer.KEY, and leave out bootstrap.servers",
          "consumerConfig", "leave it out; rvi's consumers send plain fetch requests");

  private DriverFile() {}

  /** Throws a {@link ConfigException} if these fields are those of a driver file. */
  public static void refuse(ConfigFile file, List<Input> fields) {
    if (fields.stream().noneMatch(field -> field.key().equals("driverClass"))) {
      return;
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "file "
            + file.path()
            + ": is an OpenMessaging Benchmark driver file; give it to rvi attach to measure the cluster"
            + " that it names, or use these keys for nodes that rvi starts");
    fields.stream()
        .filter(field -> KEYS.containsKey(field.key()))
        .forEach(
            field -> lines.add(Problems.at(field.key(), field.origin()) + KEYS.get(field.key())));
    throw ConfigException.of(lines);
  }
}
