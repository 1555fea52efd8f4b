package io.rvi.bench.bundle;

import com.sun.management.OperatingSystemMXBean;
import io.rvi.bench.host.PortPool;
import io.rvi.bench.os.CpuModel;
import io.rvi.bench.os.CpuQuota;
import io.rvi.bench.os.NativeLibraries;
import io.rvi.bench.os.RealDisk;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * Captures what results depend on apart from the configuration: the machine, operating system, JVM,
 * libraries and disk. It records no user names, host names, addresses or environment variables.
 */
public final class Environment {
  /** File systems in memory, whose fsync costs nothing. */
  private static final Set<String> MEMORY_FILE_SYSTEMS = Set.of("tmpfs", "ramfs");

  /** Version 1 omits the version, the journal and the write cache. */
  private static final int DISK_VERSION = 2;

  private Environment() {}

  /**
   * Describes the environment of this process.
   *
   * @param work the existing directory for the nodes' data
   * @throws IOException if the directory's file system cannot be queried
   */
  public static ObjectNode capture(Path work) throws IOException {
    ObjectNode root = ofMachine(work);
    root.set("source", SourceCommit.ofThisProgram());
    ObjectNode libraries = root.putObject("libraries");
    Libraries.onClassPath().forEach(libraries::put);
    return root;
  }

  /** The part of {@link #capture} that describes the machine rather than the program. */
  public static ObjectNode ofMachine(Path work) throws IOException {
    ObjectNode root = Json.object();
    root.set("machine", machine());
    root.set("system", system());
    root.set("jvm", jvm());
    root.set("disk", disk(work));
    root.putObject("network")
        .put("epoll", NativeLibraries.hasEpoll(work))
        .put("ephemeralPorts", PortPool.mustUseEphemeralPorts());
    return root;
  }

  private static ObjectNode machine() throws IOException {
    ObjectNode node = Json.object();
    node.put("processors", Runtime.getRuntime().availableProcessors());
    if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
      node.put("memoryBytes", system.getTotalMemorySize());
      double load = system.getSystemLoadAverage();
      if (load >= 0) {
        node.put("loadAverageAtStart", load);
      } else {
        node.putNull("loadAverageAtStart");
      }
    }
    node.put("processorModel", CpuModel.here());
    // The processor count rounds a CPU quota up, so the exact quota is recorded too.
    Double quota = CpuQuota.now().cores();
    if (quota != null) {
      node.put("cpuQuota", quota);
    }
    return node;
  }

  private static ObjectNode system() {
    java.lang.management.OperatingSystemMXBean system =
        ManagementFactory.getOperatingSystemMXBean();
    ObjectNode node = Json.object();
    node.put("name", system.getName());
    node.put("version", system.getVersion());
    node.put("architecture", system.getArch());
    return node;
  }

  private static ObjectNode jvm() {
    RuntimeMXBean runtime = ManagementFactory.getRuntimeMXBean();
    ObjectNode node = Json.object();
    node.put("name", runtime.getVmName());
    node.put("version", runtime.getVmVersion());
    node.put("vendor", runtime.getVmVendor());
    return node;
  }

  private static ObjectNode disk(Path work) throws IOException {
    String type = Files.getFileStore(work).type();
    ObjectNode node = Json.object();
    node.put("version", DISK_VERSION);
    node.put("fileSystem", type);
    RealDisk real = RealDisk.of(work);
    node.put("journal", real.hasJournal());
    node.put("writeCache", real.hasWriteCache());
    node.put("inMemory", isInMemory(work));
    node.put("freeBytes", Files.getFileStore(work).getUsableSpace());
    return node;
  }

  /**
   * Whether a directory is on an in-memory file system, where fsync is free and comparing flush
   * classes is meaningless.
   *
   * @param directory an existing directory
   * @throws IOException if its file system cannot be queried
   */
  public static boolean isInMemory(Path directory) throws IOException {
    return MEMORY_FILE_SYSTEMS.contains(Files.getFileStore(directory).type());
  }
}
