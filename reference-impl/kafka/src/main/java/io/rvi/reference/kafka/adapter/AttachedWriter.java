package io.rvi.reference.kafka.adapter;

import io.rvi.api.ErrorCode;
import io.rvi.api.NotCommittedException;
import io.rvi.api.UnknownOutcomeException;
import io.rvi.spi.StartException;
import io.rvi.spi.attach.ExistingCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;

/** Kafka's producer on one topic of an existing cluster. */
final class AttachedWriter implements ExistingCluster.Writer {
  private final Producer<byte[], byte[]> producer;
  private final String topic;
  private final BooleanSupplier quota;

  AttachedWriter(Producer<byte[], byte[]> producer, String topic) {
    this.producer = producer;
    this.topic = topic;
    this.quota = AttachedKafka.isPositive(producer.metrics(), "produce-throttle-time-max");
  }

  @Override
  public CompletableFuture<Long> append(int partition, byte[] payload) {
    CompletableFuture<Long> result = new CompletableFuture<>();
    Thread caller = Thread.currentThread();
    try {
      var unused =
          producer.send(
              new ProducerRecord<>(topic, partition, null, payload),
              (stored, failure) -> {
                if (failure == null) {
                  result.complete(stored.hasOffset() ? stored.offset() : NO_OFFSET);
                } else if (failure instanceof TimeoutException
                    && Thread.currentThread().equals(caller)) {
                  // The record was not sent. A blocking producer would have waited here for
                  // metadata or buffer space.
                  result.completeExceptionally(
                      new NotCommittedException(
                          failure instanceof BufferExhaustedException
                              ? ErrorCode.OVERLOADED
                              : ErrorCode.NO_LEADER,
                          "not sent",
                          AttachFailures.explain("write", failure)));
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
    return quota.getAsBoolean();
  }

  @Override
  public void close() {
    AttachedKafka.closeQuietly(() -> producer.close(Duration.ZERO));
  }
}
