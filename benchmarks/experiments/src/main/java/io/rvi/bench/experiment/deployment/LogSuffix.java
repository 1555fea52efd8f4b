package io.rvi.bench.experiment.deployment;

import io.rvi.api.Appended;
import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.LogRecord;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.trial.TopicClients;
import java.util.concurrent.CompletableFuture;

/**
 * A view of a partition that starts at a given offset and renumbers the records from 0. The history
 * checker needs every append to the log to have been recorded. This view therefore hides the
 * records of the warm-up and the steady load, which are in no history.
 */
record LogSuffix(TopicClients clients, int producer, int partition, long start)
    implements ReplicatedLog {
  private ReplicatedLog log() {
    return clients.partitions().get(partition);
  }

  @Override
  public String topic() {
    return clients.topic();
  }

  @Override
  public CompletableFuture<Appended> append(byte[] payload) {
    return clients
        .append(producer, partition, payload)
        .thenApply(at -> new Appended(at.offset() - start, at.epoch()));
  }

  @Override
  public CompletableFuture<Batch> read(long fromOffset, int maxBytes, Consistency consistency) {
    return log()
        .read(start + fromOffset, maxBytes, consistency)
        .thenApply(
            batch ->
                new Batch(
                    fromOffset,
                    batch.records().stream()
                        .map(one -> new LogRecord(one.offset() - start, one.payload()))
                        .toList(),
                    batch.highWatermark() - start));
  }

  @Override
  public CompletableFuture<Long> highWatermark(Consistency consistency) {
    return log().highWatermark(consistency).thenApply(end -> end - start);
  }
}
