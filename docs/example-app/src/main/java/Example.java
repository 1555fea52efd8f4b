import static java.nio.charset.StandardCharsets.UTF_8;

import io.rvi.api.*;
import io.rvi.spi.*;
import java.net.InetSocketAddress;
import java.nio.file.*;
import java.util.*;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;

public class Example {
  // Arguments: BACKEND DIRECTORY PORT...
  public static void main(String[] args) throws Exception {
    LogBackend backend = ServiceLoader.load(LogBackend.class).stream()
        .map(ServiceLoader.Provider::get)
        .filter(candidate -> candidate.name().equals(args[0]))
        .findFirst().orElseThrow();
    Settings settings = Settings.resolve(backend.settings(),
        Map.of("failureDetection", "1500ms", "request.deadline", "30s"));
    Path data = Files.createDirectories(Path.of(args[1]));
    Map<NodeId, Endpoint> peers = new TreeMap<>();
    for (int i = 2; i < args.length; i++) {
      peers.put(new NodeId(i - 1), new Endpoint("127.0.0.1", Integer.parseInt(args[i])));
    }

    Deque<AutoCloseable> running = new ArrayDeque<>();
    try {
      Map<Service, String> services = new HashMap<>();
      if (backend.services().contains(Service.ZOOKEEPER)) {
        var zooKeeper = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 60);
        running.push(zooKeeper::shutdown);
        zooKeeper.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 100)); // 100 ms tick
        services.put(Service.ZOOKEEPER, "127.0.0.1:" + zooKeeper.getLocalPort());
      }
      for (NodeId id : peers.keySet()) {
        running.push(backend.startNode(new NodeSpec(
            "demo", id, peers.get(id), peers, data.resolve(id.toString()), services, settings)));
      }

      try (LogClient client = backend.connect(new ClientSpec("demo", "app", peers, settings))) {
        client.createTopic("orders", 1, peers.size()).join();
        ReplicatedLog log = client.open("orders", 0);
        long offset = log.append("hello".getBytes(UTF_8)).join().offset();
        for (LogRecord record : log.read(offset, 1024, Consistency.LINEARIZABLE).join().records()) {
          System.out.println("offset " + record.offset() + ": " + new String(record.payload(), UTF_8));
        }
      }
    } finally {
      for (AutoCloseable server : running) {
        server.close();
      }
    }
  }
}
