package io.rvi.bench.extension;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.contract.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that an application can run a cluster on every kind of address and with infinite timeouts,
 * and that doing so leaves the JVM's global state unchanged. The application runs in a new JVM,
 * because libraries change global state only on first use.
 */
@Tag("slow")
@Tag("thorough")
final class EmbeddingTest {
  private static final int TICK_MS = 100;
  private static final int CONNECTIONS_MAX = 60;

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"isr", "raft"})
  void shouldServeOnAnyAddressAndLeaveTheJvmAsItWas(String backend) throws Exception {
    // given
    Path output = directory.resolve("output");
    Path stored = Files.createDirectory(directory.resolve("zookeeper"));
    ServerCnxnFactory zooKeeper =
        ServerCnxnFactory.createFactory(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), CONNECTIONS_MAX);
    try {
      zooKeeper.startup(new ZooKeeperServer(stored.toFile(), stored.toFile(), TICK_MS));

      // when
      Process application =
          new ProcessBuilder(command(backend, "127.0.0.1:" + zooKeeper.getLocalPort()))
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();

      // then the application's checks pass, and no thread prevents its JVM from exiting
      try {
        application.waitFor();
        String printed = Files.readString(output);
        assertThat(application.exitValue()).as("exit code, after printing:%n%s", printed).isZero();
      } finally {
        application.destroyForcibly().waitFor();
      }
    } finally {
      zooKeeper.shutdown();
    }
  }

  private List<String> command(String backend, String zooKeeper) throws IOException {
    Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost app_node_1\n");
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "-Djdk.net.hosts.file=" + hosts,
                "-cp",
                System.getProperty("java.class.path"),
                EmbeddingApplication.class.getName(),
                backend,
                directory.resolve("nodes").toString(),
                zooKeeper));
    boolean hasIpv6 = NetworkInterface.getByInetAddress(InetAddress.getAllByName("::1")[0]) != null;
    for (String host :
        hasIpv6 ? List.of("app_node_1", "::1", "[::1]") : List.of("app_node_1", "localhost")) {
      command.add(host + ":" + FreePorts.next().port());
    }
    return command;
  }
}
