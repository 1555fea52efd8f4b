package io.rvi.isr.client;

import io.rvi.api.Appended;
import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.ReplicatedLog;
import io.rvi.client.Appender;
import java.util.concurrent.CompletableFuture;

/** The user's handle to one partition. Thread-safe. */
final class IsrLog implements ReplicatedLog {
  private final String topic;
  private final int partition;
  private final Appender appender;
  private final PartitionReader reader;

  IsrLog(String topic, int partition, Appender appender, PartitionReader reader) {
    this.topic = topic;
    this.partition = partition;
    this.appender = appender;
    this.reader = reader;
  }

  @Override
  public String topic() {
    return topic;
  }

  @Override
  public int partition() {
    return partition;
  }

  @Override
  public CompletableFuture<Appended> append(byte[] payload) {
    return appender.append(payload);
  }

  @Override
  public CompletableFuture<Batch> read(long fromOffset, int maxBytes, Consistency consistency) {
    return reader.read(fromOffset, maxBytes, consistency);
  }

  @Override
  public CompletableFuture<Long> startOffset() {
    return reader.startOffset();
  }

  @Override
  public CompletableFuture<Long> highWatermark(Consistency consistency) {
    return reader.highWatermark(consistency);
  }
}
