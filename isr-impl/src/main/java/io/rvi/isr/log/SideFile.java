package io.rvi.isr.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32C;

/**
 * A small text file that is always replaced atomically. Its first line is {@code <kind> <version>},
 * and the content follows. Its last line is {@code crc32c <8 hex digits>}, the checksum of all
 * preceding bytes.
 */
final class SideFile {
  /**
   * The size limit, which is far more than a partition's epoch history or a node's replica list
   * needs.
   */
  private static final int BYTES_MAX = 16 << 20;

  /** The suffix of the temporary file that holds new content until it is renamed into place. */
  static final String TEMPORARY_SUFFIX = ".tmp";

  private final Disk disk;
  private final Path path;
  private final String kind;
  private final int version;

  SideFile(Disk disk, Path path, String kind, int version) {
    this.disk = disk;
    this.path = path;
    this.kind = kind;
    this.version = version;
  }

  Path path() {
    return path;
  }

  /** Thrown if the file is missing or invalid. The message names the file and the reason. */
  static final class Unreadable extends Exception {
    Unreadable(String message) {
      super(message, null, false, false);
    }
  }

  boolean exists() {
    return disk.exists(path);
  }

  /**
   * Reads the content lines.
   *
   * @throws Unreadable if the file is missing, damaged or of another kind
   * @throws LogFailure if the file has a newer format version
   */
  List<String> read() throws Unreadable, IOException {
    if (!disk.exists(path)) {
      throw new Unreadable(path + " is absent");
    }
    byte[] bytes = readBytes();
    String text = new String(bytes, StandardCharsets.UTF_8);
    int lastLine = text.lastIndexOf("crc32c ");
    if (lastLine < 0 || !text.substring(lastLine).equals(crcLine(text.substring(0, lastLine)))) {
      throw new Unreadable(path + " fails its checksum");
    }
    List<String> lines = text.substring(0, lastLine).lines().toList();
    String[] first = lines.isEmpty() ? new String[0] : lines.get(0).split(" ", -1);
    if (first.length != 2 || !first[0].equals(kind)) {
      throw new Unreadable(path + " is not a valid " + kind + " file");
    }
    if (Integer.parseInt(first[1]) > version) {
      throw new LogFailure(
          LogFailure.Kind.NEWER_FORMAT,
          path
              + " has format version "
              + first[1]
              + ", this software reads up to version "
              + version
              + "; start it with the software that wrote it, or a later one",
          null);
    }
    return lines.subList(1, lines.size());
  }

  /** Whether the file can be read and has these content lines. */
  boolean holds(List<String> lines) throws IOException {
    try {
      return read().equals(lines);
    } catch (Unreadable e) {
      return false;
    }
  }

  byte[] readBytes() throws IOException, Unreadable {
    try (DiskFile file = disk.open(path)) {
      if (file.size() > BYTES_MAX) {
        throw new Unreadable(path + " exceeds the maximum size for its file type");
      }
      ByteBuffer buffer = ByteBuffer.allocate((int) file.size());
      file.read(buffer, 0);
      return Arrays.copyOf(buffer.array(), buffer.position());
    }
  }

  /** Replaces the file atomically. The new content is durable when the call returns. */
  void write(List<String> lines) throws IOException {
    StringBuilder text = new StringBuilder(kind).append(' ').append(version).append('\n');
    lines.forEach(line -> text.append(line).append('\n'));
    text.append(crcLine(text.toString()));
    Path temporary = path.resolveSibling(path.getFileName() + TEMPORARY_SUFFIX);
    disk.delete(temporary);
    try (DiskFile file = disk.open(temporary)) {
      file.write(ByteBuffer.wrap(text.toString().getBytes(StandardCharsets.UTF_8)), 0);
      file.force();
    }
    disk.replace(temporary, path);
    forceParent();
  }

  /** Deletes the file, durably. */
  void delete() throws IOException {
    disk.delete(path);
    forceParent();
  }

  private void forceParent() throws IOException {
    Path parent = path.getParent();
    if (parent != null) {
      disk.forceDirectory(parent);
    }
  }

  private static String crcLine(String text) {
    CRC32C crc = new CRC32C();
    crc.update(text.getBytes(StandardCharsets.UTF_8));
    return String.format(Locale.ROOT, "crc32c %08x%n", crc.getValue()).replace("\r", "");
  }
}
