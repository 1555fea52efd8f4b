package io.rvi.reference.kafka.adapter;

import io.rvi.spi.StartException;
import io.rvi.spi.attach.ExistingCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Kafka's consumer on some partitions of an existing cluster. */
final class AttachedReader implements ExistingCluster.Reader {
  private static final Duration POLL = Duration.ofMillis(100);

  private final Consumer<byte[], byte[]> consumer;
  private final BooleanSupplier quota;

  AttachedReader(Consumer<byte[], byte[]> consumer, String topic, List<Integer> partitions) {
    this.consumer = consumer;
    this.quota = AttachedKafka.isPositive(consumer.metrics(), "fetch-throttle-time-max");
    consumer.assign(partitions.stream().map(one -> new TopicPartition(topic, one)).toList());
  }

  @Override
  public List<byte[]> poll() throws StartException, InterruptedException {
    List<byte[]> payloads = new ArrayList<>();
    for (ConsumerRecord<byte[], byte[]> record :
        AttachFailures.guard("read", () -> consumer.poll(POLL))) {
      if (record.value() != null) {
        payloads.add(record.value());
      }
    }
    return payloads;
  }

  @Override
  public Map<Integer, Long> startOffsets() throws StartException, InterruptedException {
    Map<Integer, Long> starts = new HashMap<>();
    AttachFailures.guard(
            "read", () -> consumer.beginningOffsets(consumer.assignment(), AttachedKafka.REQUEST))
        .forEach((partition, offset) -> starts.put(partition.partition(), offset));
    return starts;
  }

  @Override
  public boolean isThrottled() {
    return quota.getAsBoolean();
  }

  @Override
  public void close() {
    AttachedKafka.closeQuietly(() -> consumer.close(CloseOptions.timeout(Duration.ZERO)));
  }
}
