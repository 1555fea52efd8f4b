package io.rvi.common;

import io.rvi.spi.Settings;
import java.util.Optional;

/**
 * A backend whose product has several parts with separate lists of keys, such as Kafka's servers
 * and its producer. Users write a key as the product's manual does, without saying whose it is.
 */
public interface ProductParts {
  /**
   * Returns the name under which the backend takes a key of its product, such as {@code
   * producer.acks} for {@code acks}. Any other key is returned as it is, and so is every key if the
   * product is not installed.
   */
  String spelling(String key);

  /**
   * Returns the part that gets a key, as in {@code the servers}, or empty if the key's name says it
   * or no single part does. This must work without the product, because reports call it.
   */
  Optional<String> recipient(String key);

  /** Whether a key that is passed through has the value that the product would have without it. */
  boolean isRedundant(Settings settings, String key);
}
