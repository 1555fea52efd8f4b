package io.rvi.bench.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Recognizes Kafka's properties files and the driver files of the OpenMessaging Benchmark, and says
 * how to carry their settings over. The advice quotes nothing, because such files hold secrets.
 */
final class ForeignFiles {
  private static final Map<String, String> DRIVER_FIELDS =
      Map.of(
          "driverClass",
          "set backend, as in backend: [raft, kafka]",
          "replicationFactor",
          "set replicas",
          "topicConfig",
          "write min.insync.replicas as it is, and any other key by the broker's name for it, such as"
              + " log.retention.ms; for flush.messages=1, write flush: group, and otherwise flush: none",
          "producerConfig",
          "write linger.ms=1 as linger: 1ms, batch.size as batchBytes, buffer.memory as pendingBytes,"
              + " max.in.flight.requests.per.connection as inFlight, delivery.timeout.ms as"
              + " request.deadline, and any other key as kafka.producer.KEY",
          "commonConfig",
          "leave it out; rvi sets its clients' addresses, logins and timeouts",
          "consumerConfig",
          "leave it out; rvi's consumers send plain fetch requests");

  private static final String PROPERTIES =
      "is a properties file, but rvi reads YAML. To carry Kafka's settings over, copy the file and"
          + " write each key=value as key: value. Add backend: [raft, kafka], and add flush: none"
          + " unless the brokers sync every message. In a producer's file, write compression.type and"
          + " request.timeout.ms with the prefix producer. Then rvi plan names the keys that must"
          + " change. To measure a running cluster instead, use rvi attach";

  private ForeignFiles() {}

  /** Returns the inputs of a file, or throws a {@link ConfigException} if it is a foreign one. */
  static List<Input> inputsOf(ConfigFile file) {
    List<Input> inputs;
    try {
      inputs = Input.of(file);
    } catch (ConfigException notYaml) {
      throw file.path().toString().endsWith(".properties")
          ? new ConfigException("file " + file.path() + ": " + PROPERTIES)
          : notYaml;
    }
    if (inputs.stream().anyMatch(field -> field.key().equals("driverClass"))) {
      throw refusalOfDriver(file, inputs);
    }
    return inputs;
  }

  private static ConfigException refusalOfDriver(ConfigFile file, List<Input> fields) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "file "
            + file.path()
            + ": is an OpenMessaging Benchmark driver file; give it to rvi attach to measure the cluster"
            + " that it names, or use these keys for nodes that rvi starts");
    fields.stream()
        .filter(field -> DRIVER_FIELDS.containsKey(field.key()))
        .map(field -> Problems.at(field.key(), field.origin()) + DRIVER_FIELDS.get(field.key()))
        .forEach(lines::add);
    return ConfigException.of(lines);
  }
}
