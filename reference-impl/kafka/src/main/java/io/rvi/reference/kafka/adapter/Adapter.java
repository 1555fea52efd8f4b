package io.rvi.reference.kafka.adapter;

import io.rvi.api.LogClient;
import io.rvi.reference.kafka.KafkaAdapter;
import io.rvi.reference.kafka.KafkaSettings;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.server.config.AbstractKafkaConfig;

/** The entry point into Kafka's class loader. */
public final class Adapter implements KafkaAdapter {
  /** For {@link java.util.ServiceLoader}. */
  public Adapter() {}

  @Override
  public LogClient connect(ClientSpec spec, Map<String, String> producer) {
    return new KafkaLogClient(spec, producer);
  }

  @Override
  public void check(String key, String value) {
    boolean isProducer = KafkaSettings.isProducerKey(key);
    String name = isProducer ? key.substring(KafkaSettings.PRODUCER.length()) : key;
    ConfigDef known = isProducer ? ProducerConfig.configDef() : AbstractKafkaConfig.CONFIG_DEF;
    ConfigDef.ConfigKey definition = known.configKeys().get(name);
    if (definition == null) {
      throw new SettingException(key, "no such key in rvi or Kafka" + hint(name, known));
    }
    try {
      Object parsed = ConfigDef.parseType(name, value, definition.type);
      if (definition.validator != null) {
        definition.validator.ensureValid(name, parsed);
      }
    } catch (ConfigException e) {
      throw new SettingException(key, String.valueOf(e.getMessage()));
    }
  }

  private static String hint(String name, ConfigDef known) {
    if (ProducerConfig.configNames().contains(name)) {
      return "; for the producer, write kafka." + KafkaSettings.PRODUCER + name;
    }
    String nearest = Settings.suggestion(name, known.names());
    return nearest.endsWith("?") ? nearest : "; see Kafka's broker and producer configuration";
  }
}
