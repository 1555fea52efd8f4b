package io.rvi.bench.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The content of a configuration file. It is kept in memory, because a pipe can be read only once
 * and a file may change.
 */
public final class ConfigFile {
  private static final int BYTES_MAX = 1 << 20;

  private final Path path;
  private final byte[] bytes;

  private ConfigFile(Path path, byte[] bytes) {
    this.path = path;
    this.bytes = bytes;
  }

  /** Reads a file or pipe of at most 1 MiB, or throws a {@link ConfigException}. */
  public static ConfigFile read(Path path) {
    String complaint;
    try (InputStream in = Files.newInputStream(path)) {
      byte[] bytes = in.readNBytes(BYTES_MAX + 1);
      if (bytes.length <= BYTES_MAX) {
        return new ConfigFile(path, bytes);
      }
      complaint = "is larger than the limit of 1 MiB; is it the right file?";
    } catch (NoSuchFileException e) {
      complaint = "no such file";
    } catch (AccessDeniedException e) {
      complaint = "permission denied";
    } catch (IOException e) {
      complaint = "cannot be read: " + e.getMessage();
    }
    throw new ConfigException("file " + path + ": " + complaint);
  }

  /** The path as given. */
  public Path path() {
    return path;
  }

  /** A copy of the content. */
  public byte[] bytes() {
    return bytes.clone();
  }
}
