package io.rvi.spi.attach;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A user's settings for the official client library of the product being measured. Any value may be
 * a secret, and a quoting mistake can put part of a secret into a key.
 *
 * @param common the settings for all clients
 * @param producer overrides {@code common} for producers
 * @param consumer overrides {@code common} for consumers
 * @param classPath the jars of login plug-ins
 */
public record ClientConfig(
    Map<String, String> common,
    Map<String, String> producer,
    Map<String, String> consumer,
    List<Path> classPath) {
  public ClientConfig {
    common = Map.copyOf(common);
    producer = Map.copyOf(producer);
    consumer = Map.copyOf(consumer);
    classPath = List.copyOf(classPath);
  }

  @Override
  public String toString() {
    return "ClientConfig[hidden]";
  }
}
