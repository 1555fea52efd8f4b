package io.rvi.raft.storage;

import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The small text files that a node keeps beside Ratis's files.
 *
 * <p>A file starts with a header line that holds the format version, and the CRC-32C of that
 * version and the remaining content. In version 2 the checksum covers only the content, and a
 * version 1 file has no header. A damaged header is not a valid line of content, so a damaged file
 * cannot be mistaken for version 1.
 *
 * <p>Version 3 keeps earlier releases out of the directory. They would take its batches for
 * malformed entries, and skip their records without an error.
 */
public enum MetadataFile {
  IDENTITY("raft .+ n\\d+"),
  NODES("n\\d+( n\\d+)*"),
  GROUPS("(planned|created|leaving) (catalog|\\S+/\\d{1,9}) [n\\d,]*"),
  MARK("\\d{1,18}");

  private static final int VERSION = 3;

  private final Pattern line;

  /** A file that cannot be trusted. The message names the file and the remedy. */
  public static final class DamagedException extends IOException {
    private static final long serialVersionUID = 1;

    DamagedException(Path file, String problem) {
      super("metadata file " + file + " " + problem + "; " + Remedies.RESTORE_OR_WIPE);
    }

    public StartException refusal() {
      return new StartException(StartException.Kind.STORAGE, String.valueOf(getMessage()), this);
    }
  }

  MetadataFile(String line) {
    this.line = Pattern.compile(line);
  }

  /** The verified content of a file of any version, without the header. */
  String read(Path file) throws IOException {
    String text = text(file);
    String content = text.substring(text.indexOf('\n') + 1);
    if (text.startsWith(header(VERSION, content)) || text.startsWith(header(2, content))) {
      return content;
    }
    if (text.endsWith("\n") && text.lines().allMatch(line.asMatchPredicate())) {
      return text;
    }
    throw new DamagedException(
        file, "is damaged, or was written by a later release (no valid checksum)");
  }

  /** Rewrites a file of an earlier version. Does nothing if the file is missing. */
  void upgrade(Path file) throws IOException {
    if (Files.exists(file)) {
      String content = read(file);
      if (!text(file).startsWith(header(VERSION, content))) {
        replace(file, content);
      }
    }
  }

  /** Writes a file durably. A crash leaves either the old or the new content. */
  static void replace(Path file, String content) throws IOException {
    DurableFiles.replace(
        file, (header(VERSION, content) + content).getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Reads a file without verifying it. Malformed UTF-8 decodes to replacement characters instead of
   * throwing, so that verification reports it like any other damage.
   */
  public static String text(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }

  private static String header(int version, String content) {
    CRC32C checksum = new CRC32C();
    checksum.update((version == 2 ? content : version + content).getBytes(StandardCharsets.UTF_8));
    return "rvi-raft " + version + " crc32c=" + Long.toHexString(checksum.getValue()) + "\n";
  }
}
