package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.rvi.bench.docs.Page;
import io.rvi.bench.lab.Waits;
import io.rvi.contract.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the messages that {@code rvi node} and {@code rvi zookeeper} print when they are started
 * through the launcher.
 */
@Tag("slow")
final class ServerCommandsTest {
  private static final int HEAP_MIB = 48;

  private final List<Process> servers = new ArrayList<>();

  @TempDir Path temp;

  @AfterEach
  void stop() throws InterruptedException {
    for (Process server : servers) {
      server.destroyForcibly().waitFor();
    }
  }

  @Test
  void shouldLogThatANodeWaitsForItsPeers() throws Exception {
    Process server = start("node", node());

    Waits.until(
        "the status to name an overdue election",
        () -> {
          server.outputWriter(UTF_8).append("status\n").flush();
          Waits.pace(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(100));
          return output().contains("is overdue");
        });
    server.getOutputStream().close();

    assertThat(server.waitFor()).isZero();
    assertThat(log()).containsPattern("WARN.*is overdue");
  }

  @Test
  void shouldLogZooKeepersWarnings() throws Exception {
    start("zookeeper", zooKeeper());
    Waits.until("the server to start", () -> output().contains("ready"));

    assertThat(log()).containsPattern("WARN.*maxCnxns is not configured");
  }

  @ParameterizedTest
  @ValueSource(strings = {"node", "zookeeper"})
  void shouldExitWhenTheHeapRunsOut(String command) throws Exception {
    Process server = start(command, command.equals("node") ? node() : zooKeeper());

    // Exhaust the heap by sending a request line as large as the heap. This works regardless of how
    // the server limits its log.
    assertThatIOException()
        .isThrownBy(() -> server.getOutputStream().write(new byte[HEAP_MIB << 20]));

    assertThat(server.waitFor()).isEqualTo(3);
    assertThat(log()).contains("Terminating due to java.lang.OutOfMemoryError");
    assertThat(output().lines()).singleElement().asString().contains("ready");
  }

  private static String node() {
    return """
        backend: raft
        cluster: test
        listen: %1$s
        peers: {1: "%1$s", 2: "%2$s", 3: "%3$s"}
        settings: {failureDetection: 200ms}
        """
        .formatted(FreePorts.next(), FreePorts.next(), FreePorts.next());
  }

  private static String zooKeeper() {
    return "tickMs: 100\nclient: " + FreePorts.next();
  }

  private String output() throws IOException {
    return Files.readString(temp.resolve("out"));
  }

  private String log() throws IOException {
    return Files.readString(temp.resolve("err"));
  }

  private Process start(String command, String spec) throws IOException {
    Files.writeString(temp.resolve("spec.yaml"), "id: 1\ndataDir: data\n" + spec);
    ProcessBuilder builder =
        new ProcessBuilder("bash", install().toString(), "--verbose", command, "spec.yaml")
            .directory(temp.toFile())
            .redirectOutput(temp.resolve("out").toFile())
            .redirectError(temp.resolve("err").toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1 -Xmx" + HEAP_MIB + "m");
    Process server = builder.start();
    servers.add(server);
    return server;
  }

  /**
   * Creates an rvi installation whose jar refers to this test's class path, and returns the path of
   * its launcher.
   */
  private Path install() throws IOException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(
        Attributes.Name.CLASS_PATH,
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .map(entry -> Path.of(entry).toUri().toString())
            .collect(Collectors.joining(" ")));
    Path jar = Files.createDirectory(temp.resolve("lib")).resolve("benchmarks.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    return Files.copy(
        Page.ROOT.resolve("rvi"), Files.createDirectory(temp.resolve("bin")).resolve("rvi"));
  }
}
