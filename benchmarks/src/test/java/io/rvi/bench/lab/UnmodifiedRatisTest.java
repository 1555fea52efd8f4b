package io.rvi.bench.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.Endpoint;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Settings;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the backends {@code raft} (our own, built on Apache Ratis) and {@code ratis}
 * (unmodified Ratis) are isolated from each other, although they share a class path.
 */
@Tag("reference")
final class UnmodifiedRatisTest {
  private static final Path RAFT = Path.of("../raft-impl/src/main");
  private static final ClassLoader SHARED = ClassLoader.getSystemClassLoader();

  /**
   * Returns the class loader of a ratis client. No server is needed, because the client connects
   * only on first use.
   */
  private static ClassLoader stockLoader() throws Exception {
    LogBackend backend = Lab.backend("ratis");
    Settings settings = Settings.resolve(backend.settings(), Map.of());
    try (ServerSocket idle = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        LogClient client =
            backend.connect(
                new ClientSpec(
                    "unused",
                    "unused",
                    Map.of(new NodeId(1), new Endpoint("localhost", idle.getLocalPort())),
                    settings))) {
      return Objects.requireNonNull(client.getClass().getClassLoader());
    }
  }

  @Test
  void shouldShadowNoClassOfRatis() throws Exception {
    try (Stream<Path> files = Files.walk(RAFT)) {
      assertThat(files.filter(file -> file.toString().endsWith(".java")))
          .isNotEmpty()
          .allMatch(file -> file.startsWith(RAFT.resolve("java/io/rvi/raft")));
    }
  }

  @Test
  void shouldHideEveryServiceThatRaftRegistersWithRatis() throws Exception {
    ClassLoader stock = stockLoader();
    try (Stream<Path> files = Files.list(RAFT.resolve("resources/META-INF/services"))) {
      List<String> services =
          files
              .map(file -> String.valueOf(file.getFileName()))
              .filter(name -> name.startsWith("org.apache.ratis."))
              .toList();

      assertThat(services).isNotEmpty();
      for (String service : services) {
        assertThat(stock.loadClass(service)).isNotSameAs(SHARED.loadClass(service));
        assertThat(providers(SHARED, service)).anyMatch(name -> name.startsWith("io.rvi.raft."));
        assertThat(providers(stock, service))
            .isNotEmpty()
            .allMatch(name -> name.startsWith("org.apache.ratis."));
      }
    }
  }

  private static List<String> providers(ClassLoader loader, String service) throws Exception {
    return ServiceLoader.load(loader.loadClass(service), loader).stream()
        .map(provider -> provider.type().getName())
        .toList();
  }

  @Test
  void shouldGiveEachBackendItsOwnMetrics() throws Exception {
    assertThat(metrics(stockLoader()))
        .isEqualTo("org.apache.ratis.metrics.impl.MetricRegistriesImpl");
    assertThat(metrics(SHARED)).isEqualTo("io.rvi.raft.ratis.NoMetrics");
  }

  private static String metrics(ClassLoader loader) throws Exception {
    Class<?> registries = loader.loadClass("org.apache.ratis.metrics.MetricRegistries");
    return registries.getMethod("global").invoke(null).getClass().getName();
  }

  @Test
  @Tag("clusters")
  void shouldHoldNoObjectOfRaftInAServer(@TempDir Path directory) throws Exception {
    try (Lab lab = Lab.open(directory)) {
      Cluster cluster = lab.start(ClusterSpec.of("ratis", 2, Topology.PROCESSES).startingOften());
      LogClient client = cluster.connect("client", Map.of("request.deadline", "60s"));
      client.createTopic("t", 1, 2).get();
      client.open("t", 0).append(new byte[1]).get();

      for (NodeId node : cluster.nodes()) {
        assertThat(heapHistogram(cluster.pid(node).orElseThrow()))
            .contains("org.apache.ratis.metrics.impl.RatisMetricRegistryImpl")
            .doesNotContain("io.rvi.raft.");
      }
    }
  }

  private static String heapHistogram(long pid) throws Exception {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    Process process =
        new ProcessBuilder(jcmd, Long.toString(pid), "GC.class_histogram", "-all")
            .redirectErrorStream(true)
            .start();
    return new String(process.getInputStream().readAllBytes(), UTF_8);
  }
}
