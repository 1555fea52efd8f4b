package io.rvi.bench.finding;

import io.rvi.api.Appended;
import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.LogConsumer;
import io.rvi.api.NodeId;
import io.rvi.api.NotCommittedException;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.common.RetentionLimits;
import io.rvi.memory.BrokenBackend;
import io.rvi.memory.Flaw;
import io.rvi.memory.MemoryBackend;
import io.rvi.spi.Capability;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.LogBackend;
import io.rvi.spi.LogNode;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.OfflineLog;
import io.rvi.spi.ParityItem;
import io.rvi.spi.ReplicationProtocol;
import io.rvi.spi.Service;
import io.rvi.spi.Setting;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Deliberately broken in-memory backends. Each has a distinct name, so that a {@code Lab} can look
 * it up.
 */
public final class FlawedBackends {
  private FlawedBackends() {}

  /** Loses the last records of every replica when a node crashes. */
  public static final class LosesTheTail extends Flawed {
    public static final String NAME = "loses-the-tail";

    public LosesTheTail() {
      super(NAME, Flaw.LOSES_THE_TAIL_IN_A_CRASH);
    }
  }

  /** Stores every tenth append twice. */
  public static final class StoresTwice extends Flawed {
    public static final String NAME = "stores-twice";

    public StoresTwice() {
      super(NAME, Flaw.STORES_TWICE);
    }
  }

  /** Acknowledges every tenth append without storing it. */
  public static final class StoresNothing extends Flawed {
    public static final String NAME = "stores-nothing";

    public StoresNothing() {
      super(NAME, Flaw.ACKNOWLEDGES_WITHOUT_STORING);
    }
  }

  /**
   * Reports a follower as out of sync whenever the log has grown since the topic was last
   * described. For the topic {@link #ONCE}, it does so only the first time. Like ISR, this backend
   * has no linearizable reads.
   */
  public static final class DropsAReplica extends Flawed {
    public static final String NAME = "drops-a-replica";
    public static final String ONCE = "once";

    public DropsAReplica() {
      super(NAME, Flaw.NONE);
    }

    @Override
    public Set<Capability> capabilities() {
      Set<Capability> all = new HashSet<>(super.capabilities());
      all.remove(Capability.LINEARIZABLE_READS);
      return all;
    }

    @Override
    public LogClient connect(ClientSpec spec) throws StartException {
      return new DroppingClient(super.connect(spec));
    }
  }

  private static final class DroppingClient extends ForwardingClient {
    private final Map<String, Long> ends = new HashMap<>();

    DroppingClient(LogClient client) {
      super(client);
    }

    @Override
    public CompletableFuture<TopicDescription> describe(String topic) {
      return super.describe(topic).thenApply(this::drop);
    }

    private synchronized TopicDescription drop(TopicDescription topic) {
      TopicDescription.Partition one = topic.partitions().get(0);
      long before = ends.getOrDefault(topic.topic(), 0L);
      ends.put(topic.topic(), one.highWatermark());
      if (one.highWatermark() == before
          || (before > 0 && topic.topic().equals(DropsAReplica.ONCE))) {
        return topic;
      }
      Set<NodeId> inSync = Set.copyOf(one.replicas().subList(0, one.replicas().size() - 1));
      return new TopicDescription(
          topic.topic(),
          List.of(
              new TopicDescription.Partition(
                  0,
                  one.leader(),
                  one.epoch(),
                  one.replicas(),
                  inSync,
                  one.highWatermark(),
                  one.logEnd(),
                  one.replicaStates())));
    }
  }

  private static class ForwardingClient implements LogClient {
    private final LogClient client;

    ForwardingClient(LogClient client) {
      this.client = client;
    }

    @Override
    public CompletableFuture<TopicDescription> describe(String topic) {
      return client.describe(topic);
    }

    @Override
    public CompletableFuture<Void> createTopic(String name, int partitions, int replicas) {
      return client.createTopic(name, partitions, replicas);
    }

    @Override
    public CompletableFuture<Void> reassign(String topic, int partition, List<NodeId> replicas) {
      return client.reassign(topic, partition, replicas);
    }

    @Override
    public CompletableFuture<Void> transferLeadership(String topic, int partition, NodeId leader) {
      return client.transferLeadership(topic, partition, leader);
    }

    @Override
    public ReplicatedLog open(String topic, int partition) {
      return client.open(topic, partition);
    }

    @Override
    public LogConsumer consumer(String topic) {
      return client.consumer(topic);
    }

    @Override
    public void close() {
      client.close();
    }
  }

  /** Acknowledges the record at {@link #OFFSET} of each log, but stores the one before it again. */
  public static final class LosesOneRecord extends Flawed {
    public static final String NAME = "loses-one-record";
    public static final long OFFSET = 1_500;

    public LosesOneRecord() {
      super(NAME, Flaw.NONE);
    }

    @Override
    public LogClient connect(ClientSpec spec) throws StartException {
      return new ForwardingClient(super.connect(spec)) {
        @Override
        public ReplicatedLog open(String topic, int partition) {
          return new LosingLog(super.open(topic, partition));
        }
      };
    }
  }

  private static final class LosingLog extends ForwardingLog {
    private long appends;
    private byte[] previous = {};

    LosingLog(ReplicatedLog log) {
      super(log);
    }

    @Override
    public synchronized CompletableFuture<Appended> append(byte[] payload) {
      if (appends++ != LosesOneRecord.OFFSET) {
        previous = payload.clone();
      }
      return super.append(previous);
    }
  }

  /** Refuses every append to a log after the first {@link #RECORDS}. */
  public static final class FillsUp extends Flawed {
    public static final String NAME = "fills-up";
    public static final int RECORDS = 2_500;
    public static final String ERROR = "the log has no more room; buy a larger disk";

    public FillsUp() {
      super(NAME, Flaw.NONE);
    }

    /** It takes a retention by age, although no test lasts until a record would expire. */
    @Override
    public List<Setting<?>> settings() {
      return Stream.concat(super.settings().stream(), Stream.of(RetentionLimits.AGE)).toList();
    }

    @Override
    public LogClient connect(ClientSpec spec) throws StartException {
      return new ForwardingClient(super.connect(spec)) {
        @Override
        public ReplicatedLog open(String topic, int partition) {
          return new FillingLog(super.open(topic, partition));
        }
      };
    }
  }

  private static final class FillingLog extends ForwardingLog {
    private final AtomicLong appends = new AtomicLong();

    FillingLog(ReplicatedLog log) {
      super(log);
    }

    @Override
    public CompletableFuture<Appended> append(byte[] payload) {
      return appends.getAndIncrement() < FillsUp.RECORDS
          ? super.append(payload)
          : CompletableFuture.failedFuture(
              new NotCommittedException(ErrorCode.STORAGE, FillsUp.ERROR));
    }
  }

  /** Its nodes also answer slowly after the stop, as on an overloaded machine. */
  public static final class StallsAfterAStop extends FailsAfterAStop {
    public static final String NAME = "stalls-after-a-stop";

    public StallsAfterAStop() {
      super(NAME, true);
    }
  }

  /** Its nodes go on answering at once, which is evidence that writes have really stopped. */
  public static final class RejectsAfterAStop extends FailsAfterAStop {
    public static final String NAME = "rejects-after-a-stop";

    public RejectsAfterAStop() {
      super(NAME, false);
    }
  }

  /** Once a node has been shut down, its cluster rejects every append. */
  private abstract static class FailsAfterAStop extends Flawed {
    private final Set<String> stalled = ConcurrentHashMap.newKeySet();
    private final boolean isSlow;

    FailsAfterAStop(String name, boolean isSlow) {
      super(name, Flaw.NONE);
      this.isSlow = isSlow;
    }

    @Override
    public LogNode startNode(NodeSpec spec) throws StartException {
      return new StallingNode(super.startNode(spec), spec.cluster(), stalled, isSlow);
    }

    @Override
    public LogClient connect(ClientSpec spec) throws StartException {
      return new ForwardingClient(super.connect(spec)) {
        @Override
        public ReplicatedLog open(String topic, int partition) {
          return new ForwardingLog(super.open(topic, partition)) {
            @Override
            public CompletableFuture<Appended> append(byte[] payload) {
              return stalled.contains(spec.cluster())
                  ? CompletableFuture.failedFuture(
                      new NotCommittedException(ErrorCode.OVERLOADED, "the cluster has stalled"))
                  : super.append(payload);
            }
          };
        }
      };
    }
  }

  private record StallingNode(LogNode node, String cluster, Set<String> stalled, boolean isSlow)
      implements LogNode {
    @Override
    public NodeId id() {
      return node.id();
    }

    @Override
    public NodeStatus status() {
      return isSlow && stalled.contains(cluster)
          ? new CompletableFuture<NodeStatus>()
              .completeOnTimeout(node.status(), 300, TimeUnit.MILLISECONDS)
              .join()
          : node.status();
    }

    @Override
    public void close() {
      stalled.add(cluster);
      node.close();
    }

    @Override
    public void halt() {
      node.halt();
    }
  }

  private static class ForwardingLog implements ReplicatedLog {
    private final ReplicatedLog log;

    ForwardingLog(ReplicatedLog log) {
      this.log = log;
    }

    @Override
    public CompletableFuture<Appended> append(byte[] payload) {
      return log.append(payload);
    }

    @Override
    public String topic() {
      return log.topic();
    }

    @Override
    public int partition() {
      return log.partition();
    }

    @Override
    public CompletableFuture<Batch> read(long fromOffset, int maxBytes, Consistency consistency) {
      return log.read(fromOffset, maxBytes, consistency);
    }

    @Override
    public CompletableFuture<Long> startOffset() {
      return log.startOffset();
    }

    @Override
    public CompletableFuture<Long> highWatermark(Consistency consistency) {
      return log.highWatermark(consistency);
    }
  }

  /** Stores records only on its first node's disk, whichever nodes acknowledged them. */
  public static final class KeepsOneCopy extends Flawed {
    public static final String NAME = "keeps-one-copy";

    public KeepsOneCopy() {
      super(NAME, Flaw.NONE);
    }

    @Override
    public OfflineLog readOffline(Path dataDir, String topic, int partition) throws IOException {
      OfflineLog log = super.readOffline(dataDir, topic, partition);
      return dataDir.getFileName().toString().endsWith("1") ? log : new EmptyLog();
    }
  }

  /** A backend that cannot read the data directory of a stopped node. */
  public static final class Unreadable extends Flawed {
    public static final String NAME = "unreadable";

    public Unreadable() {
      super(NAME, Flaw.NONE);
    }

    @Override
    public Set<Capability> capabilities() {
      Set<Capability> all = new HashSet<>(super.capabilities());
      all.remove(Capability.OFFLINE_READING);
      return all;
    }
  }

  /**
   * Declares the in-sync-set protocol. If it is configured to use majorities, it tolerates fewer
   * crashes than it declares.
   */
  public static final class ClaimsInSync extends Flawed {
    public static final String NAME = "claims-in-sync";

    public ClaimsInSync() {
      super(NAME, Flaw.NONE);
    }

    @Override
    public ReplicationProtocol protocol(Settings settings) {
      return ReplicationProtocol.IN_SYNC_SET;
    }
  }

  private static final class EmptyLog implements OfflineLog {
    @Override
    public long highWatermark() {
      return 0;
    }

    @Override
    public Optional<Entry> next() {
      return Optional.empty();
    }

    @Override
    public void close() {}
  }

  private abstract static class Flawed implements LogBackend {
    private final String name;
    private final LogBackend broken;

    Flawed(String name, Flaw flaw) {
      this.name = name;
      this.broken = new BrokenBackend(flaw);
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public ReplicationProtocol protocol(Settings settings) {
      return new MemoryBackend().protocol(settings);
    }

    @Override
    public Set<Capability> capabilities() {
      return broken.capabilities();
    }

    @Override
    public List<Setting<?>> settings() {
      return broken.settings();
    }

    @Override
    public Map<ParityItem, String> effective(Settings settings) {
      return broken.effective(settings);
    }

    @Override
    public Set<Service> services() {
      return broken.services();
    }

    @Override
    public LogNode startNode(NodeSpec spec) throws StartException {
      return broken.startNode(spec);
    }

    @Override
    public OfflineLog readOffline(Path dataDir, String topic, int partition) throws IOException {
      return broken.readOffline(dataDir, topic, partition);
    }

    @Override
    public LogClient connect(ClientSpec spec) throws StartException {
      return broken.connect(spec);
    }
  }
}
