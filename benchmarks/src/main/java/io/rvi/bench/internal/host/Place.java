package io.rvi.bench.internal.host;

import java.nio.file.Path;

/**
 * A directory on a host.
 *
 * @param address the host's data address, which servers bind
 */
public record Place(Host host, String address, Path directory) {
  /** A subdirectory; it is not created. */
  public Place resolve(String name) {
    return new Place(host, address, directory.resolve(name));
  }
}
