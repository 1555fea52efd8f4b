package io.rvi.reference.kafka.adapter;

import io.rvi.api.ErrorCode;
import io.rvi.api.UnknownOutcomeException;
import io.rvi.spi.StartException;
import io.rvi.spi.attach.ExistingCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;

/** Kafka's producer on one topic of an existing cluster. */
final class AttachedWriter implements ExistingCluster.Writer {
  private final Producer<byte[], byte[]> producer;
  private final String topic;
  private final Metric throttleTime;

  AttachedWriter(Producer<byte[], byte[]> producer, String topic) {
    this.producer = producer;
    this.topic = topic;
    this.throttleTime =
        producer.metrics().values().stream()
            .filter(one -> one.metricName().name().equals("produce-throttle-time-max"))
            .findAny()
            .orElseThrow();
  }

  @Override
  public CompletableFuture<Long> append(int partition, byte[] payload) {
    CompletableFuture<Long> result = new CompletableFuture<>();
    try {
      var unused =
          producer.send(
              new ProducerRecord<>(topic, partition, null, payload),
              (stored, failure) -> {
                if (failure == null) {
                  result.complete(stored.hasOffset() ? stored.offset() : NO_OFFSET);
                } else {
                  fail(result, failure);
                }
              });
    } catch (KafkaException | IllegalStateException e) {
      fail(result, e);
    }
    return result;
  }

  private static void fail(CompletableFuture<Long> result, Exception failure) {
    StartException why = AttachFailures.explain("write", failure);
    result.completeExceptionally(
        new UnknownOutcomeException(ErrorCode.INTERNAL, String.valueOf(why.getMessage()), why));
  }

  @Override
  public boolean isThrottled() {
    return throttleTime.metricValue() instanceof Double millis && millis > 0;
  }

  @Override
  public void close() {
    AttachedKafka.closeQuietly(() -> producer.close(Duration.ZERO));
  }
}
