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
 * @param format a program that initializes the data directory. The harness runs it to completion
 *     before starting the server if the directory is empty, for example after a wipe.
 * @param server the process to measure and signal; it must not fork into the background
 * @param ready an address that accepts connections once the server has started, even if its peers
 *     have not started
 */
public record ServerLaunch(
    Map<Path, String> files, Optional<Program> format, Program server, Endpoint ready) {
  public ServerLaunch {
    files = Map.copyOf(files);
  }
}
