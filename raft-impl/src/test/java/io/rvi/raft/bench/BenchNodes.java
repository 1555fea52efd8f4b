package io.rvi.raft.bench;

import io.rvi.api.LogClient;
import io.rvi.contract.FreePorts;
import io.rvi.raft.RaftBackend;
import io.rvi.raft.config.RaftSettings;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.Endpoint;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Runs nodes in separate processes on free ports. Closing them also deletes their data. */
public final class BenchNodes implements AutoCloseable {
  private final Map<String, String> settings;
  private final List<String> flags;
  private final Path root;
  private final String ports;
  private final Map<Integer, Process> running = new TreeMap<>();
  private final Map<Integer, String> heaps = new TreeMap<>();

  /**
   * Prepares the nodes without starting them.
   *
   * @param settings the settings that override the backend's defaults
   * @param nodes the number of nodes
   * @param flags the JVM options of each node
   */
  public BenchNodes(Map<String, String> settings, int nodes, String... flags) throws IOException {
    this.settings = settings;
    this.flags = List.of(flags);
    this.root = Files.createTempDirectory("raft-bench-");
    this.ports = String.join(",", freePorts(nodes));
  }

  /** Sets the heap of a node, from its next start on. */
  public void setHeap(int id, int heapMiB) {
    heaps.put(id, "-Xmx" + heapMiB + "m");
  }

  /** Starts a node and waits until it is ready. */
  public void start(int id) throws IOException {
    spawn(id);
    awaitReady(id);
  }

  /** Starts all nodes at once and waits until they are ready. */
  public void startAll() throws IOException {
    int nodes = ports.split(",", -1).length;
    for (int id = 1; id <= nodes; id++) {
      spawn(id);
    }
    for (int id = 1; id <= nodes; id++) {
      awaitReady(id);
    }
  }

  private void spawn(int id) throws IOException {
    Path dir = Files.createDirectories(root.resolve("n" + id));
    running.put(id, launch(id, ports, dir.toString(), Integer.toString(id)));
  }

  private void awaitReady(int id) throws IOException {
    expect(node(id), "ready");
  }

  private Process node(int id) {
    Process node = running.get(id);
    if (node == null) {
      throw new IllegalStateException("node " + id + " is down");
    }
    return node;
  }

  /** Kills a node and waits for its process to exit. */
  public void kill(int id) {
    Process node = running.remove(id);
    if (node != null) {
      node.destroyForcibly().onExit().join();
    }
  }

  Footprint footprint(int id) throws IOException {
    Process node = node(id);
    node.getOutputStream().write('\n');
    node.getOutputStream().flush();
    return Footprint.decode(expect(node, "footprint"));
  }

  /** Creates a client, which the caller must close. */
  public LogClient connect() throws StartException {
    List<Endpoint> nodes = Arrays.stream(ports.split(",", -1)).map(Endpoint::parse).toList();
    return new RaftBackend()
        .connect(
            new ClientSpec(
                "bench",
                "bench",
                BenchProcess.byId(nodes),
                Settings.resolve(RaftSettings.all(), settings)));
  }

  /** Starts a {@link BenchProcess} in a new JVM. */
  private Process launch(int id, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(flags);
    Optional.ofNullable(heaps.get(id)).ifPresent(command::add);
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add(BenchProcess.class.getName());
    command.addAll(List.of(arguments));
    settings.forEach((key, value) -> command.addAll(List.of(key, value)));
    return new ProcessBuilder(command)
        .redirectError(ProcessBuilder.Redirect.appendTo(new File("/dev/null")))
        .start();
  }

  /**
   * Reads a process's output up to the next line that starts with {@code word}, and returns that
   * line.
   */
  private static String expect(Process process, String word) throws IOException {
    BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
    for (String line = out.readLine(); line != null; line = out.readLine()) {
      if (line.startsWith(word)) {
        return line;
      }
    }
    throw new IOException("a process ended before it said \"" + word + "\"");
  }

  private static List<String> freePorts(int count) {
    return Stream.generate(FreePorts::next).limit(count).map(Object::toString).toList();
  }

  @Override
  public void close() throws IOException {
    List.copyOf(running.keySet()).forEach(this::kill);
    try (Stream<Path> tree = Files.walk(root)) {
      for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }
}
