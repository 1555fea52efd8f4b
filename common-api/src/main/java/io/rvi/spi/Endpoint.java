package io.rvi.spi;

/**
 * A TCP address.
 *
 * @param host a name or literal address; an IPv6 address may be written with or without brackets
 * @param port 1 to 65535
 */
public record Endpoint(String host, int port) {
  public Endpoint {
    if (host.isBlank()) {
      throw new IllegalArgumentException("an endpoint needs a host, as in 127.0.0.1:9000");
    }
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException(
          "a port must be 1 to 65535, not " + port + " (" + host + ")");
    }
  }

  /**
   * Parses {@code host:port}.
   *
   * @throws IllegalArgumentException if the text is not a valid address of that form
   */
  public static Endpoint parse(String text) {
    if (text.strip().matches("(?s).*[,;/\\s].*")) {
      throw new IllegalArgumentException("expected a single host:port, not \"" + text + "\"");
    }
    int colon = text.lastIndexOf(':');
    try {
      return new Endpoint(
          text.substring(0, Math.max(colon, 0)), Integer.parseInt(text.substring(colon + 1)));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("expected host:port, not \"" + text + "\"", e);
    }
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
