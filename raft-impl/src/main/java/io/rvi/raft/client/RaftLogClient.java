package io.rvi.raft.client;

import io.rvi.api.LogClient;
import io.rvi.api.LogConsumer;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.client.ClientSettings;
import io.rvi.client.Loop;
import io.rvi.client.Pipeline;
import io.rvi.raft.link.NodeLink;
import io.rvi.raft.wire.CreateTopic;
import io.rvi.raft.wire.Names;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.PollingConsumer;
import io.rvi.spi.SettingException;
import io.rvi.spi.StartException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The client of a Raft cluster. Its network thread does all its work and completes all its futures,
 * so callbacks on those futures must not block. Thread-safe.
 */
public final class RaftLogClient implements LogClient {
  private final ClientSpec spec;
  private final Links links;
  private final Pipeline pipeline;
  private final GroupCalls calls;
  private final Topics topics;
  private final PartitionMoves moves;
  private final Map<TopicPartition, Partition> partitions = new ConcurrentHashMap<>();

  private record TopicPartition(String topic, int partition) {}

  private RaftLogClient(ClientSpec spec) {
    this.spec = spec;
    this.links = new Links(spec);
    Loop loop = links.loop();
    this.pipeline = new Pipeline(ClientSettings.of(spec.clientId(), spec.settings()), loop);
    this.calls = new GroupCalls(links, pipeline);
    List<NodeId> nodes = spec.nodes().keySet().stream().sorted().toList();
    this.topics = new Topics(spec.cluster(), nodes, links, loop, calls);
    this.moves = new PartitionMoves(nodes, topics, links, loop);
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
    return calls.bounded(
        "creation of topic " + name,
        topics::obstacle,
        deadline -> topics.create(new CreateTopic(name, partitions, replicas), deadline));
  }

  @Override
  public CompletableFuture<TopicDescription> describe(String topic) {
    Describer describer = new Describer(Names.catalog(spec.cluster()), links, pipeline.loop());
    return calls.bounded(
        "description of topic " + topic,
        topics::obstacle,
        deadline ->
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
    List<NodeId> wanted = List.copyOf(replicas);
    return calls.bounded(
        "reassignment of " + topic + "/" + partition,
        () -> topics.obstacle().or(() -> topics.obstacle(topic, partition)),
        deadline -> moves.reassign(topic, partition, wanted, deadline));
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String topic, int partition, NodeId leader) {
    return calls.bounded(
        "leadership transfer of " + topic + "/" + partition + " to " + leader,
        () -> topics.obstacle(topic, partition),
        deadline -> moves.transferLeadership(topic, partition, leader, deadline));
  }

  @Override
  public ReplicatedLog open(String topic, int partition) {
    return partitions.computeIfAbsent(
        new TopicPartition(topic, partition),
        place -> new Partition(topic, partition, topics, links, pipeline));
  }

  @Override
  public LogConsumer consumer(String topic) {
    return new PollingConsumer(this, topic);
  }

  @Override
  public void close() {
    pipeline.close(links::close);
    links.awaitEnd();
  }
}
