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
 * global to the process, so that clusters, baselines and calibration all use the same delay.
 */
public final class SimulatedDisk {
  // Guarded by the class lock. Jars are kept until exit, because servers may be reading them.
  private static final Map<String, Path> JARS = new HashMap<>();
  private static String current = FsyncDelay.KEY.defaultText();

  private SimulatedDisk() {}

  /** Applies an {@code fsyncDelay} value to all servers that start later. */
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

  /** Removes the delay for servers that start later. */
  public static synchronized void reset() {
    current = FsyncDelay.KEY.defaultText();
  }

  /** Returns the current {@code fsyncDelay} value. */
  public static synchronized String current() {
    return current;
  }

  /** Returns the JVM options that apply the delay, or none if there is no delay. */
  public static synchronized List<String> jvmFlags() {
    Path jar = JARS.get(current);
    return jar == null ? List.of() : List.of("-javaagent:" + jar + "=" + Linux.isAvailable());
  }

  /**
   * Measures fsyncs of an existing file in a JVM that has the servers' delay.
   *
   * @return the duration of each fsync in nanoseconds
   * @throws IOException if any fsync was not delayed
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
