package io.rvi.contract;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A snapshot of this process's open file descriptors, by their names in {@code /proc}. Each socket
 * has a unique name, but other descriptors can share a name, so the snapshot keeps a count for each
 * name.
 */
public final class OpenFiles {
  private static final Path DESCRIPTORS = Path.of("/proc/self/fd");
  private static final List<Path> CONNECTIONS =
      List.of(Path.of("/proc/self/net/tcp"), Path.of("/proc/self/net/tcp6"));

  private static final Pattern BLANKS = Pattern.compile("\\s+");

  /**
   * Columns of {@code /proc/net/tcp}: the two addresses in hex, the state and the socket's inode.
   */
  private static final int LOCAL = 1;

  private static final int REMOTE = 2;
  private static final int STATE = 3;
  private static final int INODE = 9;

  /**
   * Name suffixes of the files that the JVM opens for itself and keeps open. Jars are listed
   * because loading a class or resource opens its jar and every jar searched before it. The other
   * files belong to the JDK.
   */
  private static final List<String> FOREIGN =
      List.of(".jar", "/lib/modules", "/dev/random", "/dev/urandom", "/fd");

  private final Map<String, Long> counts;

  private OpenFiles(Map<String, Long> counts) {
    this.counts = counts;
  }

  static boolean canBeListed() {
    return Files.isDirectory(DESCRIPTORS);
  }

  static OpenFiles now() throws IOException {
    try (Stream<Path> files = Files.list(DESCRIPTORS)) {
      return new OpenFiles(
          files
              .map(OpenFiles::target)
              .flatMap(Optional::stream)
              .filter(file -> FOREIGN.stream().noneMatch(file::endsWith))
              .collect(Collectors.groupingBy(file -> file, TreeMap::new, Collectors.counting())));
    }
  }

  /** The files under a directory that are open at this moment, including deleted ones. */
  public static List<String> under(Path directory) throws IOException {
    return now().counts.keySet().stream().filter(file -> file.startsWith(directory + "/")).toList();
  }

  /**
   * Returns the descriptors opened since an earlier snapshot. Each socket is listed with its local
   * and remote port.
   */
  List<String> since(OpenFiles then) throws IOException {
    Map<String, Long> added = new TreeMap<>(counts);
    then.counts.forEach((file, count) -> added.merge(file, -count, Long::sum));
    added.values().removeIf(count -> count <= 0);
    if (added.isEmpty()) {
      return List.of();
    }
    Map<String, String> ends = connections();
    return added.entrySet().stream()
        .map(entry -> entry.getValue() + " of " + named(entry.getKey(), ends))
        .toList();
  }

  private static String named(String file, Map<String, String> ends) {
    String known = ends.get(file);
    return known == null ? file : file + " " + known;
  }

  /** The descriptor's target, or empty if it has been closed in the meantime. */
  private static Optional<String> target(Path descriptor) {
    try {
      return Optional.of(Files.readSymbolicLink(descriptor).toString());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Map<String, String> connections() throws IOException {
    Map<String, String> ends = new HashMap<>();
    for (Path table : CONNECTIONS) {
      if (Files.isReadable(table)) {
        for (String line : Files.readAllLines(table)) {
          String[] columns = BLANKS.split(line.trim(), -1);
          if (columns.length > INODE) {
            ends.put(
                "socket:[" + columns[INODE] + "]",
                port(columns[LOCAL]) + "->" + port(columns[REMOTE]) + " state " + columns[STATE]);
          }
        }
      }
    }
    return ends;
  }

  /**
   * Returns the port of a hexadecimal address, in decimal. Text from the table's header line is
   * returned unchanged.
   */
  private static String port(String address) {
    int colon = address.lastIndexOf(':');
    return colon < 0
        ? address
        : Integer.toString(Integer.parseInt(address.substring(colon + 1), 16));
  }
}
