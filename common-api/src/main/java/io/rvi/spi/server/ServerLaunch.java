package io.rvi.spi.server;

import io.rvi.spi.Endpoint;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * How to start one server.
 *
 * @param files the contents of files to write before each start, at paths from the {@link
 *     ServerSite}
 * @param format run to completion first if the data directory is empty, as it is after a wipe
 * @param server the process to measure and signal; it must not fork into the background
 * @param ready an address that accepts connections once the server has started, whether or not its
 *     peers have
 */
public record ServerLaunch(
    Map<Path, String> files, Optional<Program> format, Program server, Endpoint ready) {
  /** Copies the map. */
  public ServerLaunch {
    files = Map.copyOf(files);
  }
}
