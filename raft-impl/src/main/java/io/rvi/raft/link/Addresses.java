package io.rvi.raft.link;

import io.rvi.spi.Endpoint;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;

/** Reads the peer addresses that Ratis stores in its logs. */
public final class Addresses {
  /** Marks an address with a URL-encoded host, a form that only older logs contain. */
  private static final String ENCODED = "rvi+host:///";

  private Addresses() {}

  /** Parses {@code host:port}, in plain or encoded form. */
  public static Endpoint parse(String address) {
    return Endpoint.parse(
        address.startsWith(ENCODED)
            ? URLDecoder.decode(address.substring(ENCODED.length()), StandardCharsets.UTF_8)
            : address);
  }
}
