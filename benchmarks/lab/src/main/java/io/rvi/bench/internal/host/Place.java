package io.rvi.bench.internal.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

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

  /** The last bytes of a text file, without this directory's path; empty if there is no file. */
  public Optional<String> tail(Path file, int bytesMax) throws IOException {
    long size = host.size(file);
    if (size < 0) {
      return Optional.empty();
    }
    byte[] bytes = host.read(file, Math.max(0, size - bytesMax), bytesMax);
    return Optional.of(
        new String(bytes, StandardCharsets.UTF_8).replace(directory.toString(), "$WORK"));
  }
}
