package io.rvi.bench.config;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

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

  /**
   * Decodes the content as UTF-8, unless a byte order mark names another Unicode encoding. Throws a
   * {@link ConfigException} if any byte is invalid. The message quotes nothing, because the file
   * may hold secrets.
   */
  public String text() {
    YamlUnicodeReader reader = new YamlUnicodeReader(new ByteArrayInputStream(bytes));
    try (reader) {
      StringWriter text = new StringWriter();
      reader.transferTo(text);
      return text.toString();
    } catch (IOException e) {
      Charset expected = reader.getEncoding();
      throw new ConfigException(
          "file %s: line %d is not %s; save the file as UTF-8"
              .formatted(path, firstInvalidLine(expected), expected));
    }
  }

  /** Finds the line that the reader's exception does not name. */
  private long firstInvalidLine(Charset charset) {
    String replaced = new String(bytes, charset);
    return replaced
        .substring(0, replaced.indexOf(charset.newDecoder().replacement()) + 1)
        .lines()
        .count();
  }
}
