package io.rvi.bench.extension;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.LogConsumer;
import io.rvi.api.NodeId;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.Endpoint;
import io.rvi.spi.LogBackend;
import io.rvi.spi.LogNode;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.Service;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.logging.Logger;

/**
 * The application that {@link EmbeddingTest} runs. It exits with code 1 after a failed check or an
 * uncaught exception.
 */
final class EmbeddingApplication {
  private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

  /** The timeouts that this test makes infinite. They never expire in a healthy cluster. */
  private static final Set<String> ENDLESS =
      Set.of(
          "start.timeout",
          "replica.recovery.wait.max",
          "log.retention.ms",
          "raft.server.rpc.slowness.timeout",
          "raft.server.close.threshold",
          "raft.server.retrycache.expirytime",
          "raft.server.sleep.deviation.threshold");

  private EmbeddingApplication() {}

  /**
   * Runs the application. The arguments are a backend name, a directory, the ZooKeeper address and
   * one address for each node.
   */
  public static void main(String[] args) throws Exception {
    Thread.UncaughtExceptionHandler own = (thread, failure) -> fail(failure);
    Thread.setDefaultUncaughtExceptionHandler(own);
    Set<String> before = jvmState();
    Map<NodeId, Endpoint> peers = new TreeMap<>();
    for (int i = 3; i < args.length; i++) {
      peers.put(new NodeId(peers.size() + 1), Endpoint.parse(args[i]));
    }

    try {
      use(backend(args[0]), Path.of(args[1]), Map.of(Service.ZOOKEEPER, args[2]), peers);

      assertThat(Thread.getDefaultUncaughtExceptionHandler()).isSameAs(own);
      assertThat(jvmState()).containsExactlyInAnyOrderElementsOf(before);
    } catch (Exception | AssertionError e) {
      fail(e);
    }
  }

  private static void fail(Throwable failure) {
    failure.printStackTrace(System.out);
    Runtime.getRuntime().halt(1);
  }

  private static LogBackend backend(String name) {
    return ServiceLoader.load(LogBackend.class).stream()
        .map(ServiceLoader.Provider::get)
        .filter(backend -> backend.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static void use(
      LogBackend backend, Path data, Map<Service, String> services, Map<NodeId, Endpoint> peers)
      throws Exception {
    Map<String, String> given =
        new HashMap<>(Map.of("failureDetection", "1500ms", "request.deadline", "60s"));
    backend.settings().stream()
        .filter(setting -> ENDLESS.contains(setting.key()))
        .forEach(setting -> given.put(setting.key(), SettingType.DURATION.writer().apply(FOREVER)));
    Settings settings = Settings.resolve(backend.settings(), given);
    List<LogNode> nodes = new ArrayList<>();
    for (Map.Entry<NodeId, Endpoint> peer : peers.entrySet()) {
      Path directory = data.resolve(peer.getKey().toString());
      nodes.add(
          backend.startNode(
              new NodeSpec(
                  "c", peer.getKey(), peer.getValue(), peers, directory, services, settings)));
    }
    try (LogClient client = backend.connect(new ClientSpec("c", "app", peers, settings));
        LogConsumer consumer = client.consumer("orders")) {
      client.createTopic("orders", 1, peers.size()).join();
      // Let each node lead once, which proves that the client and the other nodes can reach it.
      for (NodeId node : peers.keySet()) {
        client.transferLeadership("orders", 0, node).join();
        client.open("orders", 0).append(new byte[1]).join();
        assertThat(consumer.poll(FOREVER)).hasSize(1);
      }
    }
    nodes.forEach(LogNode::close);
  }

  /**
   * Returns the JVM's global state: system properties, MBeans, shutdown hooks and the root logging
   * configuration.
   */
  private static Set<String> jvmState() throws ReflectiveOperationException {
    // Read the time zone and the logger first, because the JDK adds a property and a shutdown hook
    // when they are first used.
    Set<String> state = new TreeSet<>(Set.of("zone " + ZoneId.systemDefault()));
    Logger root = Logger.getLogger("");
    state.add("logging " + root.getLevel() + " " + List.of(root.getHandlers()));
    ManagementFactory.getPlatformMBeanServer()
        .queryNames(null, null)
        .forEach(name -> state.add("MBean " + name));
    System.getProperties().forEach((key, value) -> state.add("property " + key + "=" + value));
    Field hooks = Class.forName("java.lang.ApplicationShutdownHooks").getDeclaredField("hooks");
    hooks.setAccessible(true);
    ((Map<?, ?>) Objects.requireNonNull(hooks.get(null)))
        .keySet()
        .forEach(hook -> state.add("hook " + hook));
    return state;
  }
}
