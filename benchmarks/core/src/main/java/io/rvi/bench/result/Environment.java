package io.rvi.bench.result;

import com.sun.management.OperatingSystemMXBean;
import io.rvi.bench.lab.internal.host.CpuModel;
import io.rvi.bench.lab.internal.host.CpuQuota;
import io.rvi.bench.lab.internal.host.NativeLibraries;
import io.rvi.bench.lab.internal.host.PortPool;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.node.ObjectNode;

/**
 * Captures what results depend on apart from the configuration: the machine, operating system, JVM,
 * libraries and disk. It records no user names, host names, addresses or environment variables.
 */
public final class Environment {
  /** File systems in memory, whose fsync costs nothing. */
  private static final Set<String> MEMORY_FILE_SYSTEMS = Set.of("tmpfs", "ramfs");

  /**
   * The timeout for a git query, which normally takes milliseconds. It keeps a hung query from
   * blocking the run.
   */
  private static final int GIT_WAIT_S = 5;

  private Environment() {}

  /**
   * Describes the environment of this process.
   *
   * @param work the existing directory for the nodes' data
   * @throws IOException if the directory's file system cannot be queried
   */
  public static ObjectNode capture(Path work) throws IOException {
    ObjectNode root = ofMachine(work);
    root.set("source", source());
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
    node.put("fileSystem", type);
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

  private static ObjectNode source() {
    ObjectNode node = Json.object();
    // Use the commit only if the program runs from its build directory. An unpacked distribution
    // may lie inside an unrelated git repository.
    boolean isOwn = git("rev-parse", "--show-prefix").matches(".*benchmarks/(analysis/)?target/");
    String commit = isOwn ? git("rev-parse", "HEAD") : "";
    if (commit.isEmpty()) {
      node.putNull("commit");
      node.put("note", "not run from a git checkout");
    } else {
      node.put("commit", commit);
      // New bundles under results/ do not count as modified sources.
      node.put(
          "modified",
          !git("status", "--porcelain", "--", ":(top)", ":(top,exclude)results").isEmpty());
    }
    return node;
  }

  /** The directory that contains this program's jar or class directory. */
  private static Path ownDirectory() throws URISyntaxException {
    Path own =
        Path.of(Environment.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path parent = own.getParent();
    return parent == null ? own : parent;
  }

  /**
   * Runs git in this program's directory and returns its output, or an empty string if git fails.
   */
  private static String git(String... arguments) {
    try {
      // Without this option, killing git on a timeout could leave the user's index locked.
      ProcessBuilder builder = new ProcessBuilder("git", "--no-optional-locks");
      builder.command().addAll(List.of(arguments));
      builder.directory(ownDirectory().toFile());
      Process process = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
      process.getOutputStream().close();
      if (!process.waitFor(GIT_WAIT_S, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        return "";
      }
      String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return process.exitValue() == 0 ? text.strip() : "";
    } catch (IOException | URISyntaxException e) {
      return ""; // git is missing, or the code location is not a file. The caller adds a note.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "";
    }
  }
}
