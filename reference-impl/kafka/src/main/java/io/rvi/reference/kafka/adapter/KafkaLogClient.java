package io.rvi.reference.kafka.adapter;

import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.LogConsumer;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.RequestFailedException;
import io.rvi.api.TopicDescription;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.PollingConsumer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;

/** A client of a Kafka cluster. */
final class KafkaLogClient implements LogClient {
  private final Operations operations;
  private final Topics topics;
  private final Appends appends;
  private final Map<TopicPartition, KafkaLog> logs = new ConcurrentHashMap<>();

  KafkaLogClient(ClientSpec spec, Map<String, String> producer) {
    operations =
        new Operations(spec.clientId(), spec.settings().get(CommonSettings.REQUEST_DEADLINE));
    topics = new Topics(spec);
    appends = new Appends(spec, producer, topics, operations);
  }

  @Override
  public CompletableFuture<Void> createTopic(String name, int partitions, int replicas) {
    return operations
        .start(
            "creating topic " + name,
            () -> {
              topics.create(name, partitions, replicas);
              return name;
            })
        .thenAccept(created -> {});
  }

  @Override
  public CompletableFuture<TopicDescription> describe(String topic) {
    return operations.start("describing topic " + topic, () -> topics.describe(topic));
  }

  @Override
  public CompletableFuture<Void> reassign(String topic, int partition, List<NodeId> replicas) {
    return unsupported();
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String topic, int partition, NodeId leader) {
    return unsupported();
  }

  private static CompletableFuture<Void> unsupported() {
    return CompletableFuture.failedFuture(
        new RequestFailedException(
            ErrorCode.UNSUPPORTED, "rvi does not move Kafka's replicas or leaders"));
  }

  @Override
  public ReplicatedLog open(String topic, int partition) {
    return logs.computeIfAbsent(
        new TopicPartition(topic, partition),
        any -> new KafkaLog(topic, partition, appends, topics, operations));
  }

  @Override
  public LogConsumer consumer(String topic) {
    return new PollingConsumer(this, topic);
  }

  @Override
  public void close() {
    operations.close();
    appends.close();
    topics.close();
  }
}
