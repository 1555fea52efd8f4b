package io.rvi.reference.kafka.adapter;

import io.rvi.api.LogClient;
import io.rvi.reference.kafka.KafkaAdapter;
import io.rvi.reference.kafka.KafkaSettings;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.OfflineLog;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import io.rvi.spi.attach.ClientConfig;
import io.rvi.spi.attach.ExistingCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import kafka.server.KafkaConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.server.config.AbstractKafkaConfig;

/** The entry point into Kafka's class loader. */
public final class Adapter implements KafkaAdapter {
  /**
   * Matches the keys that name classes but are declared as strings, which means that Kafka loads
   * those classes only at startup. Remote storage keys are excluded, because their classes have
   * separate class paths.
   */
  private static final String NAMES_CLASSES =
      ".*metrics?\\.reporters|interceptor\\.classes|(?!remote\\.).*\\.class(\\.name)?";

  /** Called by {@link java.util.ServiceLoader}. */
  public Adapter() {}

  @Override
  public LogClient connect(ClientSpec spec, Map<String, String> producer) {
    return new KafkaLogClient(spec, producer);
  }

  @Override
  public OfflineLog readOffline(Path dataDir, String topic, int partition) throws IOException {
    return new StoredPartition(dataDir, topic, partition);
  }

  @Override
  public ExistingCluster attach(ClientConfig config) throws StartException, InterruptedException {
    return new AttachedKafka(config);
  }

  @Override
  public boolean defines(String key) {
    return key.startsWith(KafkaSettings.CONSUMER)
        ? ConsumerConfig.configNames().contains(key.substring(KafkaSettings.CONSUMER.length()))
        : definitions(key).configKeys().containsKey(name(key)) || topicKeys().contains(key);
  }

  private static String name(String key) {
    return KafkaSettings.isProducerKey(key) ? key.substring(KafkaSettings.PRODUCER.length()) : key;
  }

  private static ConfigDef definitions(String key) {
    return KafkaSettings.isProducerKey(key)
        ? ProducerConfig.configDef()
        : AbstractKafkaConfig.CONFIG_DEF;
  }

  @Override
  public void check(String key, String value) {
    String name = name(key);
    ConfigDef known = definitions(key);
    ConfigDef.ConfigKey definition = known.configKeys().get(name);
    if (definition == null) {
      throw new SettingException(
          key,
          topicKeys().contains(key)
              ? "is a setting of Kafka's topics, and rvi's topics have none; " + instead(key)
              : "no such key in rvi or Kafka" + hint(name, known));
    }
    try {
      Object parsed = ConfigDef.parseType(name, value, definition.type);
      if (definition.validator != null) {
        definition.validator.ensureValid(name, parsed);
      }
      if (name.matches(NAMES_CLASSES)) {
        requireClasses(name, value);
      }
    } catch (ConfigException e) {
      throw new SettingException(key, String.valueOf(e.getMessage()));
    }
  }

  @Override
  public Optional<String> objection(Map<String, String> server) {
    Properties config = new Properties();
    config.putAll(server);
    // A server in both roles meets the checks of both. Validation opens no address.
    config.put("process.roles", "broker,controller");
    config.put("node.id", "1");
    config.put("listeners", "PLAINTEXT://localhost:1,CONTROLLER://localhost:2");
    config.put("controller.listener.names", "CONTROLLER");
    config.put("controller.quorum.voters", "1@localhost:2");
    try {
      var unused = KafkaConfig.fromProps(config, false);
      return Optional.empty();
    } catch (ConfigException | IllegalArgumentException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private static void requireClasses(String name, String value) {
    for (String className : value.split(",", -1)) {
      if (!className.isBlank()) {
        var unused = ConfigDef.parseType(name, className, ConfigDef.Type.CLASS);
      }
    }
  }

  /**
   * Reads Kafka's table of config synonyms. It uses reflection, because the table's class is only a
   * run-time dependency.
   */
  private static Map<String, String> brokerKeysByTopicKey() {
    try {
      Class<?> synonyms = Class.forName("org.apache.kafka.server.config.ServerTopicConfigSynonyms");
      Map<?, ?> table =
          (Map<?, ?>) Objects.requireNonNull(synonyms.getField("TOPIC_CONFIG_SYNONYMS").get(null));
      Map<String, String> keys = new HashMap<>();
      table.forEach((topic, broker) -> keys.put(String.valueOf(topic), String.valueOf(broker)));
      return keys;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this Kafka has no table of its topics' settings", e);
    }
  }

  /** Reads Kafka's list of topic keys, whose class is only a run-time dependency too. */
  private static Collection<?> topicKeys() {
    try {
      Class<?> config = Class.forName("org.apache.kafka.storage.internals.log.LogConfig");
      return (Collection<?>) Objects.requireNonNull(config.getMethod("configNames").invoke(null));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this Kafka has no list of its topics' settings", e);
    }
  }

  private static String instead(String topicKey) {
    String brokerKey = brokerKeysByTopicKey().get(topicKey);
    if (brokerKey == null) {
      return "remove the key";
    }
    return brokerKey.startsWith("log.flush.")
        ? "remove the key, and set flush=each for an fsync per request or flush=none for none"
        : "write the broker's key, " + brokerKey + ", or kafka." + brokerKey + " for Kafka alone";
  }

  private static String hint(String name, ConfigDef known) {
    if (ProducerConfig.configNames().contains(name)) {
      return "; for the producer, write kafka." + KafkaSettings.PRODUCER + name;
    }
    String nearest = Settings.suggestion(name, known.names());
    return nearest.endsWith("?") ? nearest : "; see Kafka's broker and producer configuration";
  }
}
