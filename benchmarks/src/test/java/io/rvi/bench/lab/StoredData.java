package io.rvi.bench.lab;

import io.rvi.api.Appended;
import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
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
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/**
 * Writes a cluster's data with the released jar, or checks that data with the current jar. {@code
 * .ci/compat} runs this class with a time limit.
 */
final class StoredData {
  private static final String NAME = "compat";
  private static final int PARTITIONS = 2;
  private static final int RECORDS = 60;

  /** The file in which a release records the start offsets of its shortened logs. */
  private static final String STARTS = "start-offsets";

  // The ZooKeeper address. Ports are fixed here because Raft logs store the addresses of their
  // peers. The ports are below the range that PortPool uses.
  private static final Endpoint ZOOKEEPER = new Endpoint("127.0.0.1", 9470);

  private final Map<NodeId, Endpoint> peers = new TreeMap<>();
  private final List<LogNode> nodes = new ArrayList<>();
  private final LogBackend backend;
  private final Path root;

  /** Whether retention deletes the logs' first segments while the data is written. */
  private final boolean shortened;

  private StoredData(LogBackend backend, Path root, boolean shortened) {
    this.backend = backend;
    this.root = root.resolve(backend.name() + (shortened ? "-shortened" : ""));
    this.shortened = shortened;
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
        for (boolean shortened : List.of(false, true)) {
          StoredData data = new StoredData(Lab.backend(backend), root, shortened);
          switch (arguments[0]) {
            case "write" -> data.write(zooKeeper);
            case "check" -> data.check(zooKeeper);
            default -> throw new IllegalArgumentException("not write or check: " + arguments[0]);
          }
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
    // Nodes keep every record for twice their request deadline.
    Map<String, String> retention =
        shortened ? Map.of("log.retention.bytes", "8KiB", "request.deadline", "1s") : Map.of();
    try (LogClient client = start(zooKeeper, retention)) {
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
      if (shortened) {
        awaitDeletion(client);
      }
    }
    nodes.remove(0).halt();
    nodes.forEach(LogNode::close);
    if (shortened) {
      Files.writeString(root.resolve(STARTS), startOffsets().toString());
    }
    readDirectories(RECORDS);
  }

  /** Waits until every replica has deleted records. Only a leader reports its start offset. */
  private void awaitDeletion(LogClient client) throws Exception {
    for (int partition = 0; partition < PARTITIONS; partition++) {
      ReplicatedLog log = client.open(NAME, partition);
      for (NodeId node : peers.keySet()) {
        client.transferLeadership(NAME, partition, node).get();
        require(await(() -> log.startOffset().get() > 0), node + " deleted no record");
      }
    }
  }

  private void check(ZooKeeperHost zooKeeper) throws Exception {
    if (shortened && !Files.exists(root)) {
      // The fixtures of the releases before 8a40b61d have no shortened logs.
      return;
    }
    // Read the directories offline first, because a running cluster would repair an unreadable
    // replica from the others.
    readDirectories(RECORDS);
    try (LogClient client = start(zooKeeper, Map.of())) {
      for (int partition = 0; partition < PARTITIONS; partition++) {
        ReplicatedLog log = client.open(NAME, partition);
        append(log, RECORDS, RECORDS + 10);
        long start = shortened ? log.startOffset().get() : 0;
        require(start < RECORDS, "the log starts at " + start);
        for (long offset = start; offset < RECORDS + 10; ) {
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

  private LogClient start(ZooKeeperHost zooKeeper, Map<String, String> nodeSettings)
      throws Exception {
    // Both ISR clusters keep their state in the same ZooKeeper.
    String cluster = shortened ? NAME + "-shortened" : NAME;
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
    Settings clientSettings = Settings.resolve(backend.settings(), given);
    given.putAll(nodeSettings);
    Settings settings = Settings.resolve(backend.settings(), given);
    for (var peer : peers.entrySet()) {
      NodeId id = peer.getKey();
      nodes.add(
          backend.startNode(
              new NodeSpec(
                  cluster, id, peer.getValue(), peers, directory(id), services, settings)));
    }
    return backend.connect(new ClientSpec(cluster, NAME, peers, clientSettings));
  }

  private void append(ReplicatedLog log, int from, int to) throws Exception {
    for (int offset = from; offset < to; offset++) {
      Appended appended = log.append(payload(log.partition(), offset)).get();
      require(appended.offset() == offset, "expected offset " + offset + ", got " + appended);
    }
  }

  private void awaitReplicas(LogClient client, int end) throws Exception {
    Callable<Boolean> allCaughtUp =
        () ->
            client.describe(NAME).get().partitions().stream()
                    .flatMap(partition -> partition.replicaStates().stream())
                    .filter(replica -> replica.highWatermark() == end)
                    .count()
                == (long) PARTITIONS * peers.size();
    require(await(allCaughtUp), "replicas did not catch up: " + client.describe(NAME).get());
  }

  /** Returns whether the condition became true within 30 seconds. */
  private static boolean await(Callable<Boolean> condition) throws Exception {
    for (int attempt = 0; attempt < 300; attempt++) {
      if (condition.call()) {
        return true;
      }
      Thread.sleep(100);
    }
    return false;
  }

  private void readDirectories(int end) throws IOException {
    String starts = startOffsets().toString();
    String written =
        shortened
            ? Files.readString(root.resolve(STARTS))
            : Collections.nCopies(PARTITIONS * peers.size(), 0).toString();
    require(starts.equals(written), "the logs start at " + starts + ", not at " + written);
    for (NodeId id : peers.keySet()) {
      for (int partition = 0; partition < PARTITIONS; partition++) {
        try (OfflineLog log = backend.readOffline(directory(id), NAME, partition)) {
          long next = log.startOffset();
          for (var entry = log.next(); entry.isPresent(); entry = log.next()) {
            requirePayload(partition, next++, entry.get().payload());
          }
          require(next == end, "the log of " + id + " ends at " + next + ", not at " + end);
        }
      }
    }
    System.out.println(root.getFileName() + ": the logs run from " + starts + " to " + end);
  }

  private List<Long> startOffsets() throws IOException {
    List<Long> starts = new ArrayList<>();
    for (NodeId id : peers.keySet()) {
      for (int partition = 0; partition < PARTITIONS; partition++) {
        try (OfflineLog log = backend.readOffline(directory(id), NAME, partition)) {
          starts.add(log.startOffset());
        }
      }
    }
    return starts;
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
      throw new AssertionError(root.getFileName() + ": " + failure);
    }
  }
}
