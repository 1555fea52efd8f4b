package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.bench.os.ChildJvm;
import io.rvi.bench.os.Posix;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Checks that native (non-JVM) servers exit when their harness is killed. */
final class NativeServers {
  private NativeServers() {}

  static void assertEndWithHarness(
      Path directory, String backend, String flush, String program, Map<String, String> variables)
      throws Exception {
    // given
    Path ready = directory.resolve("ready");
    Path log = directory.resolve("harness.log");
    String classPath = ManagementFactory.getRuntimeMXBean().getClassPath();
    ProcessBuilder builder =
        ChildJvm.builder(
            List.of(
                "-cp", classPath, Harness.class.getName(), directory.toString(), backend, flush));
    builder.environment().putAll(variables);
    Process harness = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    List<ProcessHandle> children = List.of();
    try {
      Waits.until("a paused server", () -> Files.exists(ready) || !harness.isAlive());
      assertThat(ready).as(Files.readString(log)).exists();
      children = harness.descendants().toList();
      assertThat(children)
          .filteredOn(child -> child.info().command().orElse("").endsWith(program))
          .hasSize(3)
          .filteredOn(server -> Posix.isStopped(server.pid()))
          .hasSize(1);

      // when
      harness.destroyForcibly().waitFor();

      // then every child ends without another run cleaning up (a zombie process has no command)
      for (ProcessHandle child : children) {
        Waits.until(child + " has ended", () -> child.info().command().isEmpty());
      }
    } finally {
      harness.destroyForcibly();
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /**
   * A harness that starts three servers, pauses one, and waits until its standard input is closed.
   */
  static final class Harness {
    private Harness() {}

    public static void main(String[] arguments) throws Exception {
      Path directory = Path.of(arguments[0]);
      try (Lab lab = Lab.open(directory.resolve("labs"))) {
        Cluster cluster =
            lab.start(
                ClusterSpec.of(arguments[1], 3, Topology.PROCESSES)
                    .withSettings(Map.of("flush", arguments[2])));
        LogClient client = cluster.connect("client", Map.of("request.deadline", "50s"));
        client.createTopic("topic", 1, 3).join();
        cluster.pause(new NodeId(1));
        Waits.until("paused", () -> cluster.isPaused(new NodeId(1)));
        Files.createFile(directory.resolve("ready"));
        var unused = System.in.read();
      }
    }
  }
}
