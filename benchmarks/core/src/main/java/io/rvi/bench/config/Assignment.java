package io.rvi.bench.config;

/**
 * The effective value of one configuration key.
 *
 * @param key the key; a backend's own keys begin with its name and a dot
 * @param text the value as it would be written in a file
 * @param origin where the value came from
 * @param meaning a description of the key
 * @param isShareable whether a bundle may hold the value
 */
public record Assignment(
    String key, String text, Origin origin, String meaning, boolean isShareable) {
  /** Creates an assignment that is only for display. */
  public Assignment(String key, String text, Origin origin, String meaning) {
    this(key, text, origin, meaning, false);
  }
}
