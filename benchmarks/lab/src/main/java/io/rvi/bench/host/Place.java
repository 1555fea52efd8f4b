package io.rvi.bench.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A directory on a host.
 *
 * @param address the network address that servers on this host bind to
 */
public record Place(Host host, String address, Path directory) {
  /** Returns a subdirectory without creating it. */
  public Place resolve(String name) {
    return new Place(host, address, directory.resolve(name));
  }

  /**
   * Returns the last bytes of a text file, with this directory's path replaced by {@code $WORK}, or
   * empty if the file does not exist.
   */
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
