package io.rvi.isr.client;

import io.netty.channel.EventLoop;
import io.rvi.api.LogClient;
import io.rvi.api.LogConsumer;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.client.Appender;
import io.rvi.client.ClientSettings;
import io.rvi.client.Loop;
import io.rvi.client.Operation;
import io.rvi.client.Pipeline;
import io.rvi.isr.wire.Transport;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.PollingConsumer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * A client of an ISR cluster. A single event loop thread does all its work and completes all its
 * futures, so callbacks on those futures must not block.
 */
public final class IsrLogClient implements LogClient {
  private final ClientSettings settings;
  private final Transport transport;
  private final Pipeline pipeline;
  private final Nodes nodes;
  private final TopicRequests topicRequests;
  private final long producerId;
  private final Map<String, IsrLog> logs = new ConcurrentHashMap<>();
  private final Map<String, TopicView> topics = new ConcurrentHashMap<>();

  private IsrLogClient(ClientSpec spec, long producerId) {
    this.settings = ClientSettings.of(spec.clientId(), spec.settings());
    this.transport = Transport.start("isr-client-" + spec.clientId(), 1, Transport.FRAME_BYTES_MAX);
    EventLoop loop = transport.eventLoop();
    this.pipeline = new Pipeline(settings, Loop.of(loop, loop::inEventLoop));
    this.nodes = new Nodes(spec, settings, transport, loop);
    this.topicRequests = new TopicRequests(this, nodes);
    this.producerId = producerId;
  }

  /**
   * Creates a client. If the cluster is unreachable, the first operation reports that.
   *
   * @param spec the cluster's nodes and the client's settings
   * @param producerId a random id, 0 or more, that permanently identifies this client's appends
   */
  public static IsrLogClient connect(ClientSpec spec, long producerId) {
    return new IsrLogClient(spec, producerId);
  }

  ClientSettings settings() {
    return settings;
  }

  /** The limit on the payload bytes of one read, which applies even if the caller asks for more. */
  int readBytesMax() {
    return Math.max(settings.recordBytesMax(), settings.batchBytes());
  }

  /**
   * How long to wait for the reply to a read or a controller request, as long as the node still
   * answers pings.
   */
  long patienceNanos() {
    return 2 * settings.detectionNanos();
  }

  /** Runs an operation on the event loop. */
  <T> CompletableFuture<T> operate(String what, Consumer<Operation<T>> attempt) {
    return pipeline.operate(what, attempt);
  }

  /**
   * Returns the client's view of a topic. Any thread may call this method, but only the event loop
   * may use the view.
   */
  TopicView topic(String name) {
    return topics.computeIfAbsent(
        name, topic -> new TopicView(topic, nodes, settings.detectionNanos()));
  }

  @Override
  public CompletableFuture<Void> createTopic(String name, int partitions, int replicas) {
    return topicRequests.create(name, partitions, replicas);
  }

  @Override
  public CompletableFuture<TopicDescription> describe(String topic) {
    return topicRequests.describe(topic);
  }

  @Override
  public CompletableFuture<Void> reassign(String topic, int partition, List<NodeId> replicas) {
    return topicRequests.reassign(topic, partition, replicas);
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String topic, int partition, NodeId leader) {
    return topicRequests.transferLeadership(topic, partition, leader);
  }

  @Override
  public ReplicatedLog open(String topic, int partition) {
    return logs.computeIfAbsent(topic + "/" + partition, key -> newLog(topic, partition));
  }

  private IsrLog newLog(String topic, int partition) {
    TopicView view = topic(topic);
    Appender appender =
        pipeline.appender(
            topic + "-" + partition, new PartitionRoute(view, partition, producerId, settings));
    view.watchLeader(partition, appender::leaderDeposed);
    return new IsrLog(topic, partition, appender, new PartitionReader(this, view, partition));
  }

  @Override
  public LogConsumer consumer(String topic) {
    return new PollingConsumer(this, topic);
  }

  @Override
  public void close() {
    pipeline.close(() -> nodes.close(settings.closedMessage()));
    transport.close();
  }
}
