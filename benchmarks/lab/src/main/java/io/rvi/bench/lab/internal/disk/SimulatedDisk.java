package io.rvi.bench.lab.internal.disk;

import io.rvi.bench.internal.host.Child;
import io.rvi.bench.lab.internal.host.Linux;
import io.rvi.bench.lab.internal.host.LocalHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The {@link FsyncDelay} of the servers that this process starts. Like the fleet of hosts, it is
 * shared by the whole process, so that clusters, baselines and the calibration cannot differ in it.
 */
public final class SimulatedDisk {
  // Guarded by the class. A jar stays until this process ends, because servers may be reading it.
  private static final Map<String, Path> JARS = new HashMap<>();
  private static String current = FsyncDelay.KEY.defaultText();

  private SimulatedDisk() {}

  /** Applies a value of the key to the servers that start from now on. */
  public static synchronized void use(String delay) throws IOException {
    if (FsyncDelay.delays(delay) && !JARS.containsKey(delay)) {
      try {
        Path jar = Files.createTempFile("rvi-fsync", ".jar");
        jar.toFile().deleteOnExit();
        AgentJar.write(jar, FsyncDelay.parse(delay));
        JARS.put(delay, jar);
      } catch (IOException e) {
        throw new IOException("fsyncDelay: cannot write the Java agent: " + e.getMessage(), e);
      }
    }
    current = delay;
  }

  /** Returns to the real disk. */
  public static synchronized void reset() {
    current = FsyncDelay.KEY.defaultText();
  }

  /** The value of the key that is in use. */
  public static synchronized String current() {
    return current;
  }

  /** The options that a server's JVM needs; none on the real disk. */
  public static synchronized List<String> jvmFlags() {
    Path jar = JARS.get(current);
    return jar == null ? List.of() : List.of("-javaagent:" + jar + "=" + Linux.isAvailable());
  }

  /**
   * The nanoseconds that fsyncs of an existing file take in a server's JVM.
   *
   * @throws IOException if one of them was not delayed
   */
  public static List<Long> measure(Path file, int recordBytes) throws IOException {
    List<String> arguments = List.of(file.toString(), Integer.toString(recordBytes));
    try (LocalHost host = new LocalHost();
        Child probe = host.startJvm(jvmFlags(), FsyncAgent.class.getName(), arguments)) {
      return Stream.of(probe.awaitLine(FsyncAgent.TIMES).split(" ", -1))
          .map(Long::valueOf)
          .toList();
    }
  }
}
