package io.rvi.bench.overlap;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.NodeId;
import io.rvi.bench.lab.Cluster;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds and damages records in the closed segment files of a running replica. */
final class Segments {
  /**
   * Matches the file names of ISR's segments and of Ratis's closed segments. The first number in
   * the name is the segment's first offset or index.
   */
  private static final Pattern NAME = Pattern.compile("(?:log_)?(\\d+)(?:\\.log|-\\d+)");

  private Segments() {}

  /** Where the bytes of a record start. */
  record Location(Path file, int position) {}

  /** The directory that holds a replica's segments. */
  static Path directory(Cluster cluster, NodeId node, int partition) {
    if (cluster.backend().name().equals("raft")) {
      String group = "partition/" + cluster.name() + "/" + Layout.TOPIC + "/" + partition;
      UUID id = UUID.nameUUIDFromBytes(group.getBytes(StandardCharsets.UTF_8));
      return only(cluster.dataDir(node), id.toString()).resolve("current");
    }
    return only(cluster.dataDir(node), Layout.TOPIC + "-" + partition + "-");
  }

  private static Path only(Path data, String prefix) {
    List<File> found = directoriesNamed(data.toFile(), prefix).toList();
    assertThat(found).as("directories %s* in %s", prefix, data).hasSize(1);
    return found.get(0).toPath();
  }

  /**
   * Lists the subdirectories with a name prefix. Unlike {@link Files#walk}, this tolerates files
   * that a running node renames.
   */
  private static Stream<File> directoriesNamed(File parent, String prefix) {
    return Stream.ofNullable(parent.listFiles(File::isDirectory))
        .flatMap(Arrays::stream)
        .flatMap(
            child ->
                child.getName().startsWith(prefix)
                    ? Stream.of(child)
                    : directoriesNamed(child, prefix));
  }

  /**
   * Returns the location of the payload, or empty unless it occurs exactly once in the closed
   * segments. It can occur twice because Raft also logs a resent batch, and damaging that copy
   * would not damage the record.
   */
  static Optional<Location> locate(Path directory, byte[] payload) throws IOException {
    List<Location> found = new ArrayList<>();
    for (Path file : closed(directory)) {
      byte[] bytes = Files.readAllBytes(file);
      for (int at = 0; at + payload.length <= bytes.length; at++) {
        if (Arrays.equals(bytes, at, at + payload.length, payload, 0, payload.length)) {
          found.add(new Location(file, at));
        }
      }
    }
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }

  /** Lists the segment files except the newest, which ISR still writes and Ratis still caches. */
  private static List<Path> closed(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> start(file) >= 0)
          .sorted(Comparator.comparingLong(Segments::start).reversed())
          .skip(1)
          .toList();
    }
  }

  private static long start(Path file) {
    Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
    return name.matches() ? Long.parseLong(name.group(1)) : -1;
  }

  /**
   * Flips a bit in place, and checks that the stored payload differs from the original in only that
   * bit.
   */
  static void flip(Location location, byte[] payload, int bit) throws IOException {
    int index = bit / Byte.SIZE;
    int mask = 1 << (bit % Byte.SIZE);
    // Open without CREATE, so that a file that retention has just deleted is not recreated.
    try (FileChannel file = FileChannel.open(location.file(), StandardOpenOption.WRITE)) {
      ByteBuffer flipped = ByteBuffer.wrap(new byte[] {(byte) (payload[index] ^ mask)});
      file.write(flipped, (long) location.position() + index);
    }
    assertThat(isFlipped(location, payload, bit))
        .as("the record at %s, intact with its bit flipped back", location)
        .isTrue();
  }

  /** Whether the file still contains the payload with only the given bit flipped. */
  static boolean isFlipped(Location location, byte[] payload, int bit) throws IOException {
    byte[] flipped = payload.clone();
    flipped[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
    try {
      byte[] stored = Files.readAllBytes(location.file());
      int end = location.position() + flipped.length;
      return end <= stored.length
          && Arrays.equals(stored, location.position(), end, flipped, 0, flipped.length);
    } catch (NoSuchFileException deleted) {
      return false;
    }
  }
}
