package io.rvi.bench.lab;

import io.rvi.bench.host.SimulatedDisk;
import io.rvi.bench.host.Watchdog;
import io.rvi.bench.os.ChildJvm;
import io.rvi.spi.LogBackend;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.StartException;
import io.rvi.spi.server.Program;
import io.rvi.spi.server.ServerId;
import io.rvi.spi.server.ServerLaunch;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts each server as a process. Our own servers run on the class path of this JVM.
 *
 * <p>The directory holds each server's spec ({@code n1.json}), its output across restarts ({@code
 * n1.log}), its GC log since the last start ({@code n1.gc.log}) and, while it runs, its process
 * record ({@code n1.pid}).
 */
public final class ProcessLauncher implements Launcher, HostLauncher {
  /**
   * The JVM options of a ZooKeeper server. A small JVM is enough, because ZooKeeper holds only a
   * few kilobytes of state.
   */
  private static final JvmSpec ZOOKEEPER_JVM =
      new JvmSpec(96, List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));

  /**
   * The JVM options of a coordinator, which is a metadata server such as a Kafka controller.
   * Coordinators take no part in an append, so their JIT compilers should not compete with the
   * nodes for CPU time.
   */
  private static final JvmSpec COORDINATOR_JVM = new JvmSpec(256, ZOOKEEPER_JVM.flags());

  /** The suffix of the file that records a running process. */
  static final String PID_SUFFIX = ".pid";

  /** The suffix of a server's log of garbage collections and safepoints. */
  static final String GC_LOG_SUFFIX = ".gc.log";

  private final Path directory;
  private final JvmSpec jvm;
  private final SimulatedDisk disk;
  private final @Nullable Path classArchive;
  private final Function<String, List<String>> entering;
  private final Set<ProcessServer> living = new HashSet<>();
  private boolean guardsAll;
  private boolean closed;

  /**
   * Creates a launcher in a cluster's directory.
   *
   * @param classArchive the class data archive that JVMs share; null for none
   * @param entering a function from a server's name to the command prefix that enters its network
   *     namespace; the prefix is empty if the server has none
   */
  ProcessLauncher(
      Path directory,
      JvmSpec jvm,
      @Nullable Path classArchive,
      SimulatedDisk disk,
      Function<String, List<String>> entering) {
    this.entering = entering;
    this.directory = directory;
    this.jvm = jvm;
    this.classArchive = classArchive;
    this.disk = disk;
  }

  /**
   * Returns a launcher whose servers all die with this JVM, even if they are paused. It is meant
   * for hosts where there may be no later run to clean up.
   */
  public static ProcessLauncher guarded(Path directory, JvmSpec jvm) {
    ProcessLauncher launcher =
        new ProcessLauncher(directory, jvm, null, SimulatedDisk.NONE, name -> List.of());
    launcher.guardsAll = true;
    return launcher;
  }

  @Override
  public Server node(LogBackend backend, NodeSpec spec) throws StartException {
    return startNode(NodeFile.of(backend, spec));
  }

  @Override
  public Server startNode(NodeFile spec) throws StartException {
    return startNode("n" + spec.id(), spec);
  }

  ProcessServer startNode(String name, NodeFile spec) throws StartException {
    return launch(name, jvm, "node", ServerJson.MAPPER.writeValueAsString(spec));
  }

  @Override
  public Server zooKeeper(ZooKeeperSpec spec) throws StartException {
    return startZooKeeper(ZooKeeperFile.of(spec));
  }

  @Override
  public Server startZooKeeper(ZooKeeperFile spec) throws StartException {
    String json = ServerJson.MAPPER.writeValueAsString(spec);
    return launch("zk" + spec.id(), ZOOKEEPER_JVM, "zookeeper", json);
  }

  /** The nodes' JVM flags that affect measurements, and are therefore recorded. */
  static List<String> flags(JvmSpec jvm) {
    List<String> flags = new ArrayList<>();
    flags.add("-Xms" + jvm.heapMiB() + "m");
    flags.add("-Xmx" + jvm.heapMiB() + "m");
    flags.addAll(jvm.flags());
    return flags;
  }

  @Override
  public Server external(ServerId id, ServerLaunch launch, Path dataDir) throws StartException {
    prepare(id, launch, dataDir);
    return new ExternalServer(
        startExternal(id.toString(), id, launch), launch.server() instanceof Program.Jvm);
  }

  /** Writes a server's files, and formats its data directory if that is empty. */
  void prepare(ServerId id, ServerLaunch launch, Path dataDir) throws StartException {
    String name = id.toString();
    write(name, launch.files());
    if (launch.format().isPresent() && isEmpty(dataDir)) {
      ProcessBuilder format = builder(name, COORDINATOR_JVM, launch.format().get());
      var unused = launch(name, format, ProcessServer::awaitSuccess);
    }
  }

  ProcessServer startExternal(String name, ServerId id, ServerLaunch launch) throws StartException {
    JvmSpec flags = id.role() == ServerId.Role.NODE ? jvm : COORDINATOR_JVM;
    return launch(
        name, builder(name, flags, launch.server()), process -> process.awaitOpen(launch.ready()));
  }

  /** Holds the lock, so that no file appears after the cluster has been closed. */
  private synchronized void write(String name, Map<Path, String> files) throws StartException {
    refuseWhenClosed(name);
    try {
      for (Map.Entry<Path, String> file : files.entrySet()) {
        Files.createDirectories(Objects.requireNonNull(file.getKey().getParent()));
        Files.writeString(file.getKey(), file.getValue());
      }
    } catch (IOException e) {
      throw cannotStart(name, e);
    }
  }

  private StartException cannotStart(String name, IOException cause) {
    return new StartException(
        StartException.Kind.MACHINE,
        "cannot start a process for " + name + " in " + directory + ": " + cause.getMessage(),
        cause);
  }

  private static boolean isEmpty(Path dataDir) throws StartException {
    try (Stream<Path> files = Files.list(dataDir)) {
      return files.findAny().isEmpty();
    } catch (IOException e) {
      throw new StartException(StartException.Kind.MACHINE, "cannot list " + dataDir, e);
    }
  }

  private ProcessBuilder builder(String name, JvmSpec flags, Program program)
      throws StartException {
    if (program instanceof Program.Native other) {
      ProcessBuilder builder = new ProcessBuilder(other.executable().toString());
      builder.command().addAll(other.arguments());
      return builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log(name).toFile()));
    }
    Program.Jvm java = (Program.Jvm) program;
    List<String> line = options(name, flags);
    java.properties().forEach((key, value) -> line.add("-D" + key + "=" + value));
    line.add("-cp");
    line.add(
        Stream.concat(java.classPath().stream(), Stream.of(probeClassPath()))
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator)));
    line.add(JvmProbe.class.getName());
    line.add(java.mainClass());
    line.addAll(java.arguments());
    return ChildJvm.builder(line);
  }

  /** Returns a class path directory that contains only {@link JvmProbe}. */
  private synchronized Path probeClassPath() throws StartException {
    refuseWhenClosed("the JVM probe");
    String resource = JvmProbe.class.getName().replace('.', '/') + ".class";
    Path root = directory.resolve("probe");
    Path file = root.resolve(resource);
    try (InputStream bytes = JvmProbe.class.getResourceAsStream("/" + resource)) {
      if (!Files.exists(file)) {
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.copy(Objects.requireNonNull(bytes), file);
      }
      return root;
    } catch (IOException e) {
      throw new StartException(StartException.Kind.MACHINE, "cannot write " + file + ": " + e, e);
    }
  }

  private ProcessServer launch(String name, JvmSpec flags, String command, String spec)
      throws StartException {
    Path file = directory.resolve(name + ".json");
    List<String> line = options(name, flags);
    if (classArchive != null) {
      line.add("-XX:SharedArchiveFile=" + classArchive);
    }
    line.add("-Dlogback.configurationFile=io/rvi/bench/lab/server-logback.xml");
    line.add("-cp");
    line.add(ManagementFactory.getRuntimeMXBean().getClassPath());
    line.addAll(List.of(ServerProcess.class.getName(), command, file.toString()));
    write(name, Map.of(file, spec));
    return launch(name, ChildJvm.builder(line), ProcessServer::awaitReady);
  }

  private ProcessServer launch(String name, ProcessBuilder builder, Readiness readiness)
      throws StartException {
    ProcessServer server;
    synchronized (this) {
      refuseWhenClosed(name);
      server = spawn(name, builder);
      living.add(server);
    }
    try {
      readiness.await(server);
      return server;
    } catch (StartException | RuntimeException e) {
      server.kill();
      throw e;
    }
  }

  private void refuseWhenClosed(String name) throws StartException {
    if (closed) {
      throw new StartException(
          StartException.Kind.SERVICE, name + ": the cluster is being closed", null);
    }
  }

  private Path log(String name) {
    return directory.resolve(name + ".log");
  }

  private ProcessServer spawn(String name, ProcessBuilder builder) throws StartException {
    try {
      // ZooKeeper starts first, so the cluster's directory may not exist yet.
      Files.createDirectories(directory.resolve("tmp"));
      builder.command().addAll(0, entering.apply(name));
      Process process =
          builder.redirectError(ProcessBuilder.Redirect.appendTo(log(name).toFile())).start();
      // Our own servers need no watchdog by default, because they shut down when their input ends.
      boolean needsGuard = guardsAll || !builder.command().contains(ServerProcess.class.getName());
      Runnable endGuard = needsGuard ? Watchdog.guard(process) : () -> {};
      return new ProcessServer(
          name,
          process,
          log(name),
          directory.resolve(name + PID_SUFFIX),
          ended -> {
            endGuard.run();
            forget(ended);
          });
    } catch (IOException e) {
      throw cannotStart(name, e);
    }
  }

  private List<String> options(String name, JvmSpec flags) {
    List<String> line = new ArrayList<>(flags(flags));
    line.addAll(disk.jvmFlags());
    // Disable the perf data file, which would remain in the host's temporary directory after a
    // kill. The file is also memory-mapped, so writes to it can stall the JVM when the disk is
    // busy.
    line.add("-XX:-UsePerfData");
    line.add("-XX:+ExitOnOutOfMemoryError");
    line.add("-XX:ErrorFile=" + directory.resolve(name + ".crash"));
    line.add("-Xlog:disable");
    line.add("-Xlog:all=warning:stderr");
    // Quote the path, because -Xlog would treat a colon in it as a separator.
    line.add(
        "-Xlog:gc,safepoint:file=\"" + directory.resolve(name + GC_LOG_SUFFIX) + "\":uptime,tags");
    // Put the temporary directory inside the cluster's directory, so that the native libraries that
    // are unpacked there are deleted with the cluster.
    line.add("-Djava.io.tmpdir=" + directory.resolve("tmp"));
    return line;
  }

  private synchronized void forget(ProcessServer server) {
    living.remove(server);
  }

  @Override
  public void close() {
    List<ProcessServer> servers;
    synchronized (this) {
      closed = true;
      servers = List.copyOf(living);
    }
    Cleanup closing = new Cleanup();
    servers.forEach(server -> closing.attempt(server::signalKill));
    servers.forEach(server -> closing.attempt(server::kill));
    closing.finish("processes in " + directory);
  }

  /** Waits until a new process is ready or has finished its task. */
  private interface Readiness {
    void await(ProcessServer server) throws StartException;
  }
}
