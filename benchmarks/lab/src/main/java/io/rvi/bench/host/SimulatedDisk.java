package io.rvi.bench.host;

import io.rvi.bench.os.Linux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * An {@link FsyncDelay}, ready to be applied to the JVMs of servers. Its flushes replace their real
 * syncs, so that the real disk's stalls stay out of the measurement.
 */
public final class SimulatedDisk {
  /** The real disk, without any delay. */
  public static final SimulatedDisk NONE = new SimulatedDisk(List.of());

  private final List<String> jvmFlags;

  private SimulatedDisk(List<String> jvmFlags) {
    this.jvmFlags = jvmFlags;
  }

  /** Writes the Java agent for an {@code fsyncDelay} value. */
  public static SimulatedDisk of(String delay) throws IOException {
    if (!FsyncDelay.delays(delay)) {
      return NONE;
    }
    try {
      Path jar = Files.createTempFile("rvi-fsync", ".jar");
      // The jar is kept until exit, because servers may be reading it.
      jar.toFile().deleteOnExit();
      AgentJar.write(jar, FsyncDelay.parse(delay));
      String options = Linux.isAvailable() ? FsyncAgent.EXACT_TIMERS : "";
      return new SimulatedDisk(List.of("-javaagent:" + jar + "=" + options));
    } catch (IOException e) {
      throw new IOException("fsyncDelay: cannot write the Java agent: " + e.getMessage(), e);
    }
  }

  /** Returns a disk that also performs each real sync, as a power loss or a disk fault requires. */
  public SimulatedDisk withRealSyncs() {
    return new SimulatedDisk(
        jvmFlags.stream().map(agent -> agent + "," + FsyncAgent.REAL_SYNCS).toList());
  }

  /** Returns the JVM options that apply the delay, or none if there is no delay. */
  public List<String> jvmFlags() {
    return jvmFlags;
  }

  /**
   * Measures fsyncs of overwritten data in an existing file, in a JVM that has the servers' delay.
   *
   * @return the duration of each fsync in nanoseconds
   * @throws IOException if any fsync was not delayed
   */
  public List<Long> measure(Path file, int recordBytes) throws IOException {
    List<String> arguments = List.of(file.toString(), Integer.toString(recordBytes));
    try (LocalHost host = new LocalHost();
        Child probe = host.startJvm(jvmFlags(), FsyncAgent.class.getName(), arguments)) {
      return Stream.of(probe.awaitLine(FsyncAgent.TIMES).split(" ", -1))
          .map(Long::valueOf)
          .toList();
    }
  }
}
