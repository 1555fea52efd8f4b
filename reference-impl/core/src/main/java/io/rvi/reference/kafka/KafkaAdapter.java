package io.rvi.reference.kafka;

import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.RequestFailedException;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.OfflineLog;
import io.rvi.spi.StartException;
import io.rvi.spi.attach.ClientConfig;
import io.rvi.spi.attach.ExistingCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The operations that need Kafka's jars. The implementation runs in the class loader of those jars.
 */
public interface KafkaAdapter {
  /**
   * Creates a client. {@code producer} is the configuration of its Kafka producer, except for the
   * broker addresses.
   */
  LogClient connect(ClientSpec spec, Map<String, String> producer);

  /**
   * Checks a Kafka configuration key and its value against Kafka's own definitions.
   *
   * @param key a server key, or a producer key prefixed with {@link KafkaSettings#PRODUCER}
   * @throws io.rvi.spi.SettingException if Kafka would ignore the key or reject the value
   */
  void check(String key, String value);

  /**
   * Returns why Kafka's servers would refuse a configuration whose keys are each valid. The
   * configuration has no ids or addresses. An adapter need not implement it.
   */
  default Optional<String> objection(Map<String, String> server) {
    return Optional.empty();
  }

  /**
   * Whether a key is in one of Kafka's lists. The keys of servers and topics have no prefix, and
   * those of clients have {@link KafkaSettings#PRODUCER} or {@link KafkaSettings#CONSUMER}. An
   * adapter need not implement it.
   */
  default boolean defines(String key) {
    return false;
  }

  /** See {@link io.rvi.spi.LogBackend#readOffline}. An adapter need not implement it. */
  default OfflineLog readOffline(Path dataDir, String topic, int partition) throws IOException {
    throw new RequestFailedException(
        ErrorCode.UNSUPPORTED, "this adapter cannot read a stopped broker's directory");
  }

  /** See {@link io.rvi.spi.attach.Attachable}. An adapter need not implement it. */
  default ExistingCluster attach(ClientConfig config) throws StartException, InterruptedException {
    throw new StartException(
        StartException.Kind.MACHINE, "this adapter cannot attach to a cluster; rebuild rvi", null);
  }
}
