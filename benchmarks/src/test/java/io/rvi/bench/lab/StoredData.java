package io.rvi.bench.lab;

import io.rvi.api.Appended;
import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.lab.internal.server.ZooKeeperHost;
import io.rvi.bench.lab.internal.server.ZooKeeperSpec;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.Endpoint;
import io.rvi.spi.LogBackend;
import io.rvi.spi.LogNode;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.OfflineLog;
import io.rvi.spi.Service;
import io.rvi.spi.Settings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes a cluster's data with the released jar, or checks that data with the current jar. {@code
 * .ci/compat} runs this class with a time limit.
 */
final class StoredData {
  private static final String NAME = "compat";
  private static final int PARTITIONS = 2;
  private static final int RECORDS = 60;

  // The ZooKeeper address. Ports are fixed here because Raft logs store the addresses of their
  // peers. The ports are below the range that PortPool uses.
  private static final Endpoint ZOOKEEPER = new Endpoint("127.0.0.1", 9470);

  private final Map<NodeId, Endpoint> peers = new TreeMap<>();
  private final List<LogNode> nodes = new ArrayList<>();
  private final LogBackend backend;
  private final Path root;

  private StoredData(LogBackend backend, Path root) {
    this.backend = backend;
    this.root = root.resolve(backend.name());
    for (int id = 1; id <= 3; id++) {
      peers.put(new NodeId(id), new Endpoint(ZOOKEEPER.host(), ZOOKEEPER.port() + id));
    }
  }

  /**
   * Writes or checks the data. The arguments are {@code write} or {@code check}, and the data
   * directory.
   */
  public static void main(String[] arguments) {
    Path root = Path.of(arguments[1]);
    var spec = new ZooKeeperSpec(1, ZOOKEEPER, List.of(), 100, root.resolve("zookeeper"));
    try (ZooKeeperHost zooKeeper = ZooKeeperHost.start(spec)) {
      for (String backend : List.of("isr", "raft")) {
        StoredData data = new StoredData(Lab.backend(backend), root);
        switch (arguments[0]) {
          case "write" -> data.write(zooKeeper);
          case "check" -> data.check(zooKeeper);
          default -> throw new IllegalArgumentException("not write or check: " + arguments[0]);
        }
      }
    } catch (Exception | AssertionError e) {
      e.printStackTrace();
      System.exit(1);
    }
    System.exit(0);
  }

  /**
   * Writes data with several segments and two leader epochs. It then crashes one node and stops the
   * other two.
   */
  private void write(ZooKeeperHost zooKeeper) throws Exception {
    try (LogClient client = start(zooKeeper)) {
      client.createTopic(NAME, PARTITIONS, peers.size()).get();
      for (int partition = 0; partition < PARTITIONS; partition++) {
        ReplicatedLog log = client.open(NAME, partition);
        append(log, 0, RECORDS / 2);
        NodeId leader =
            client.describe(NAME).get().partitions().get(partition).leader().orElseThrow();
        NodeId next = new NodeId(leader.value() % peers.size() + 1);
        client.transferLeadership(NAME, partition, next).get();
        append(log, RECORDS / 2, RECORDS);
      }
      awaitReplicas(client, RECORDS);
    }
    nodes.remove(0).halt();
    nodes.forEach(LogNode::close);
    readDirectories(RECORDS);
  }

  private void check(ZooKeeperHost zooKeeper) throws Exception {
    // Read the directories offline first, because a running cluster would repair an unreadable
    // replica from the others.
    readDirectories(RECORDS);
    try (LogClient client = start(zooKeeper)) {
      for (int partition = 0; partition < PARTITIONS; partition++) {
        ReplicatedLog log = client.open(NAME, partition);
        append(log, RECORDS, RECORDS + 10);
        for (long offset = 0; offset < RECORDS + 10; ) {
          Batch batch = log.read(offset, 1 << 20, Consistency.LINEARIZABLE).get();
          require(!batch.records().isEmpty(), "the log ends at " + offset);
          batch.records().forEach(r -> requirePayload(log.partition(), r.offset(), r.payload()));
          offset = batch.nextOffset();
        }
      }
      awaitReplicas(client, RECORDS + 10);
    }
    nodes.forEach(LogNode::close);
    readDirectories(RECORDS + 10);
  }

  private LogClient start(ZooKeeperHost zooKeeper) throws Exception {
    var given = new TreeMap<>(Map.of("failureDetection", "2s", "request.deadline", "40s"));
    Map<Service, String> services = Map.of();
    if (backend.name().equals("isr")) {
      // ISR recovery depends on the kernel's boot id. A fixed id makes it behave the same on every
      // machine.
      Path bootToken = Files.writeString(root.resolveSibling("boot-token"), NAME);
      given.put("storage.boot.token", bootToken.toString());
      given.put("log.segment.bytes", "8KiB");
      services = Map.of(Service.ZOOKEEPER, zooKeeper.client().toString());
    } else {
      given.put("raft.server.log.segment.size.max", "8KiB");
    }
    Settings settings = Settings.resolve(backend.settings(), given);
    for (var peer : peers.entrySet()) {
      NodeId id = peer.getKey();
      nodes.add(
          backend.startNode(
              new NodeSpec(NAME, id, peer.getValue(), peers, directory(id), services, settings)));
    }
    return backend.connect(new ClientSpec(NAME, NAME, peers, settings));
  }

  private void append(ReplicatedLog log, int from, int to) throws Exception {
    for (int offset = from; offset < to; offset++) {
      Appended appended = log.append(payload(log.partition(), offset)).get();
      require(appended.offset() == offset, "expected offset " + offset + ", got " + appended);
    }
  }

  private void awaitReplicas(LogClient client, int end) throws Exception {
    for (int attempt = 0; attempt < 300; attempt++) {
      long caughtUp =
          client.describe(NAME).get().partitions().stream()
              .flatMap(partition -> partition.replicaStates().stream())
              .filter(replica -> replica.highWatermark() == end)
              .count();
      if (caughtUp == (long) PARTITIONS * peers.size()) {
        return;
      }
      Thread.sleep(100);
    }
    throw new AssertionError("replicas did not catch up: " + client.describe(NAME).get());
  }

  private void readDirectories(int records) throws IOException {
    for (NodeId id : peers.keySet()) {
      for (int partition = 0; partition < PARTITIONS; partition++) {
        try (OfflineLog log = backend.readOffline(directory(id), NAME, partition)) {
          int count = 0;
          for (var entry = log.next(); entry.isPresent(); entry = log.next()) {
            requirePayload(partition, count++, entry.get().payload());
          }
          require(count == records, id + " has " + count + " of " + records + " records");
        }
      }
    }
    System.out.println(backend.name() + ": " + records + " records in every replica");
  }

  private Path directory(NodeId id) {
    return root.resolve("n" + id.value());
  }

  private static byte[] payload(int partition, long offset) {
    return (partition + ":" + offset + ";")
        .repeat(3 * (int) offset)
        .getBytes(StandardCharsets.UTF_8);
  }

  private void requirePayload(int partition, long offset, byte[] actual) {
    require(
        Arrays.equals(actual, payload(partition, offset)),
        "wrong payload in partition " + partition + " at offset " + offset);
  }

  private void require(boolean condition, String failure) {
    if (!condition) {
      throw new AssertionError(backend.name() + ": " + failure);
    }
  }
}
