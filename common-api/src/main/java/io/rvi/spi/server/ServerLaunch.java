package io.rvi.spi.server;

import io.rvi.spi.Endpoint;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * How to start one server.
 *
 * @param files text to write before each start, at paths that the {@link ServerSite} gave
 * @param format runs to completion first if the data directory is empty, as it is after a wipe
 * @param server the process to measure and signal; it must not fork into the background
 * @param ready accepts connections once the server has started, with or without its peers
 */
public record ServerLaunch(
    Map<Path, String> files, Optional<Program> format, Program server, Endpoint ready) {
  /** Copies the map. */
  public ServerLaunch {
    files = Map.copyOf(files);
  }
}
