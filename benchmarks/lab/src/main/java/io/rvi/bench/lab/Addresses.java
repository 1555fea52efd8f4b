package io.rvi.bench.lab;

import io.rvi.bench.host.Party;
import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;

/** Allocates listen addresses for servers. */
@FunctionalInterface
public interface Addresses {
  /**
   * Allocates an unused address for a server.
   *
   * @throws StartException if no address is available
   */
  Endpoint take(Party party) throws StartException;
}
