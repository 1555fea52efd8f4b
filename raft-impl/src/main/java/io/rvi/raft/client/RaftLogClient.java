package io.rvi.raft.client;

import io.rvi.api.LogClient;
import io.rvi.api.LogConsumer;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.raft.link.NodeLink;
import io.rvi.raft.wire.CreateTopic;
import io.rvi.raft.wire.Names;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.PollingConsumer;
import io.rvi.spi.SettingException;
import io.rvi.spi.StartException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The client of a Raft cluster. Thread-safe. */
public final class RaftLogClient implements LogClient {
  private final ClientSpec spec;
  private final ClientLimits limits;
  private final PendingBudget budget;
  private final NodeWindows windows = new NodeWindows();
  private final Links links;
  private final Clock clock;
  private final GroupCalls calls;
  private final Topics topics;
  private final PartitionMoves moves;
  private final Map<TopicPartition, Partition> partitions = new ConcurrentHashMap<>();

  /**
   * Set before {@link #close} closes the partitions. A concurrent {@link #open} that adds a
   * partition too late for that loop sees the flag and closes the partition itself.
   */
  private volatile boolean closed;

  private record TopicPartition(String topic, int partition) {}

  private RaftLogClient(ClientSpec spec) {
    this.spec = spec;
    this.limits = ClientLimits.of(spec.settings());
    this.budget = new PendingBudget(spec.settings().get(CommonSettings.PENDING_BYTES));
    this.links = new Links(spec);
    this.clock = new Clock(spec.clientId());
    this.calls = new GroupCalls(links, clock, limits);
    List<NodeId> nodes = spec.nodes().keySet().stream().sorted().toList();
    this.topics = new Topics(spec.cluster(), nodes, links, clock, calls);
    this.moves = new PartitionMoves(nodes, topics, links, clock);
    // Load the transport now. Otherwise the first request would block its caller and use up part of
    // its deadline.
    nodes.stream().findFirst().map(links::shared).ifPresent(NodeLink::prepare);
  }

  /**
   * Creates a client without connecting to any node.
   *
   * @throws StartException if the settings contradict each other
   */
  public static RaftLogClient connect(ClientSpec spec) throws StartException {
    try {
      return new RaftLogClient(spec);
    } catch (SettingException e) {
      throw new StartException(
          StartException.Kind.CONFIGURATION, String.valueOf(e.getMessage()), e);
    }
  }

  @Override
  public CompletableFuture<Void> createTopic(String name, int partitions, int replicas) {
    long deadline = calls.deadline();
    return calls.bounded(
        "creation of topic " + name,
        deadline,
        topics::obstacle,
        () -> topics.create(new CreateTopic(name, partitions, replicas), deadline));
  }

  @Override
  public CompletableFuture<TopicDescription> describe(String topic) {
    long deadline = calls.deadline();
    Describer describer = new Describer(Names.catalog(spec.cluster()), links, clock);
    return calls.bounded(
        "description of topic " + topic,
        deadline,
        topics::obstacle,
        () ->
            topics
                .current(topic, deadline)
                .thenCompose(
                    found ->
                        describer.describe(
                            found,
                            number -> Names.partition(spec.cluster(), topic, number),
                            deadline)));
  }

  @Override
  public CompletableFuture<Void> reassign(String topic, int partition, List<NodeId> replicas) {
    long deadline = calls.deadline();
    List<NodeId> wanted = List.copyOf(replicas);
    return calls.bounded(
        "reassignment of " + topic + "/" + partition,
        deadline,
        () -> topics.obstacle().or(() -> topics.obstacle(topic, partition)),
        () -> moves.reassign(topic, partition, wanted, deadline));
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String topic, int partition, NodeId leader) {
    long deadline = calls.deadline();
    return calls.bounded(
        "leadership transfer of " + topic + "/" + partition + " to " + leader,
        deadline,
        () -> topics.obstacle(topic, partition),
        () -> moves.transferLeadership(topic, partition, leader, deadline));
  }

  @Override
  public ReplicatedLog open(String topic, int partition) {
    Partition opened = partition(topic, partition);
    if (closed) {
      opened.close();
    }
    return opened;
  }

  @Override
  public LogConsumer consumer(String topic) {
    return new PollingConsumer(this, topic);
  }

  @Override
  public void close() {
    closed = true;
    partitions.values().forEach(Partition::close);
    calls.close();
    clock.close();
    links.close();
  }

  private Partition partition(String topic, int number) {
    return partitions.computeIfAbsent(
        new TopicPartition(topic, number),
        place -> {
          PartitionAppender appender =
              new PartitionAppender(
                  topic + "/" + number,
                  new PartitionLeaders(topic, number, topics, calls),
                  limits,
                  budget,
                  windows,
                  links,
                  clock);
          return new Partition(topic, number, appender, topics, calls);
        });
  }
}
