package io.rvi.bench.lab;

import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.spi.LogBackend;
import io.rvi.spi.StartException;
import io.rvi.spi.server.ServerBackend;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The training run that loads the classes for {@link ClassArchive}. It starts a cluster of each
 * embeddable backend in this JVM, appends, kills the leader, stops the next leader gracefully, and
 * reads. This loads the same classes that a server loads during its lifetime.
 */
final class ClassArchiveTraining {
  /** The exit code if the training of any backend ended early. */
  static final int EXIT_PARTIAL = 64;

  private static final String TOPIC = "rehearsal";
  private static final int NODES = 3;
  private static final int APPENDS = 50;
  private static final int READ_BYTES = 1 << 16;

  private ClassArchiveTraining() {}

  /**
   * Runs the training.
   *
   * @param arguments the base directory for the lab
   * @throws StartException if the lab cannot be opened in that directory
   * @throws IOException if the directory is not writable
   */
  public static void main(String[] arguments) throws StartException, IOException {
    Thread parent = new Thread(ClassArchiveTraining::endWithParent, "parent");
    parent.setDaemon(true);
    parent.start();
    refuse(Path.of(arguments[0]));
    boolean isWhole = true;
    try (Lab lab = Lab.open(Path.of(arguments[0]))) {
      for (LogBackend backend : Lab.backends()) {
        if (!(backend instanceof ServerBackend)) {
          isWhole &= attempt(lab, backend.name());
        }
      }
    }
    // Exit explicitly, because a library's thread could keep the JVM alive.
    System.exit(isWhole ? ServerProcess.EXIT_FINE : EXIT_PARTIAL);
  }

  /**
   * Runs the training for one backend. Returns false if it fails, for example because an append
   * misses its deadline on a busy machine. The classes that were loaded until then are still worth
   * archiving, and servers load the remaining classes normally.
   */
  private static boolean attempt(Lab lab, String backend) {
    try {
      rehearse(lab, backend);
      return true;
    } catch (StartException | RuntimeException e) {
      System.err.println("the rehearsal of " + backend + " ended early: " + e);
      return false;
    }
  }

  /**
   * Exercises the code that only a server process runs: reading its spec and printing a response.
   * The spec names an unknown backend, so nothing is started.
   */
  private static void refuse(Path directory) throws IOException {
    String address = "127.0.0.1:1";
    NodeFile spec =
        new NodeFile(
            "none",
            TOPIC,
            1,
            address,
            Map.of(1, address),
            directory.toString(),
            Map.of("zookeeper", address),
            Map.of("flush", "none"));
    Path file =
        Files.writeString(
            directory.resolve("none.json"), ServerJson.MAPPER.writeValueAsString(spec));
    PrintStream nowhere =
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    int exit = new ServerProcess(InputStream.nullInputStream(), nowhere).runNode(file);
    if (exit != ServerProcess.EXIT_CONFIGURATION) {
      throw new IllegalStateException("a node of no backend ended with " + exit);
    }
  }

  private static void endWithParent() {
    try {
      while (System.in.read() >= 0) {
        // The parent sends nothing; this only waits for the end of the input.
      }
    } catch (IOException e) {
      // Treat a read error as the end of the input.
    }
    Runtime.getRuntime().halt(ServerProcess.EXIT_INTERNAL);
  }

  private static void rehearse(Lab lab, String backend) throws StartException {
    try (Cluster cluster = lab.start(ClusterSpec.of(backend, NODES, Topology.EMBEDDED));
        LogClient client = cluster.connect("rehearsal", Map.of())) {
      client.createTopic(TOPIC, 1, NODES).join();
      ReplicatedLog log = client.open(TOPIC, 0);
      append(log);
      NodeId leader = cluster.leader(TOPIC, 0).orElse(cluster.nodes().get(0));
      cluster.kill(leader);
      append(log);
      cluster.start(leader);
      append(log);
      NodeId next = cluster.leader(TOPIC, 0).orElse(leader);
      cluster.stop(next);
      append(log);
      cluster.start(next);
      append(log);
      log.read(0, READ_BYTES, Consistency.LINEARIZABLE).join();
    }
  }

  private static void append(ReplicatedLog log) {
    for (int i = 0; i < APPENDS; i++) {
      log.append(new byte[i]).join();
    }
  }
}
