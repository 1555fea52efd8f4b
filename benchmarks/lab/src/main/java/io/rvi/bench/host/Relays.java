package io.rvi.bench.host;

import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;

/** The TCP proxies on one host that can delay or cut the links of one cluster or baseline. */
public interface Relays extends Remote, AutoCloseable {
  /** Opens a proxy in front of a port of this host. The name appears in messages. */
  Relay open(String name, Endpoint target) throws StartException;

  /** Closes all proxies and frees their ports. */
  @Override
  void close();
}
