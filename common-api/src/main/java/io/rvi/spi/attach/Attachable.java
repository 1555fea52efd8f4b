package io.rvi.spi.attach;

import io.rvi.spi.StartException;

/** A backend whose official clients can measure an existing cluster. */
public interface Attachable {
  /** Connects and logs in, but writes nothing. */
  ExistingCluster attach(ClientConfig config) throws StartException, InterruptedException;
}
