package io.rvi.reference.kv;

import io.rvi.api.Appended;
import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.NotCommittedException;
import io.rvi.api.ReplicatedLog;
import java.util.concurrent.CompletableFuture;

/** The log of one partition. It checks arguments and hands the work to the client's thread. */
final class KvLog implements ReplicatedLog {
  private final KvClient client;
  private final PartitionKeys keys;
  private final Reader reader;
  private final Appender appender;

  KvLog(KvClient client, PartitionKeys keys) {
    this.client = client;
    this.keys = keys;
    this.reader = new Reader(client, keys);
    this.appender = new Appender(client, keys, reader);
  }

  @Override
  public String topic() {
    return keys.topic();
  }

  @Override
  public int partition() {
    return keys.partition();
  }

  @Override
  public CompletableFuture<Appended> append(byte[] payload) {
    if (client.isClosed()) {
      return notCommitted(ErrorCode.CLOSED, KvClient.CLOSED);
    }
    if (payload.length > client.recordBytesMax) {
      return notCommitted(
          ErrorCode.RECORD_TOO_LARGE,
          payload.length + " bytes exceed record.bytes.max, " + client.recordBytesMax);
    }
    if (!client.reserve(payload)) {
      return notCommitted(ErrorCode.OVERLOADED, "incomplete appends have reached pendingBytes");
    }
    Appender.Pending pending =
        new Appender.Pending(payload.clone(), System.nanoTime() + client.deadline.toNanos());
    boolean accepted =
        client.loop.execute(
            () -> {
              if (client.isClosed()) {
                pending.future.completeExceptionally(refusal(ErrorCode.CLOSED, KvClient.CLOSED));
              } else {
                appender.add(pending);
              }
            });
    return accepted ? pending.future : notCommitted(ErrorCode.CLOSED, KvClient.CLOSED);
  }

  private CompletableFuture<Appended> notCommitted(ErrorCode code, String why) {
    return CompletableFuture.failedFuture(refusal(code, why));
  }

  private NotCommittedException refusal(ErrorCode code, String why) {
    return new NotCommittedException(code, "append to " + keys + ": " + why);
  }

  @Override
  public CompletableFuture<Batch> read(long fromOffset, int maxBytes, Consistency consistency) {
    if (maxBytes < 1) {
      return KvClient.failed(
          ErrorCode.INVALID_ARGUMENT, "maxBytes must be 1 or more, not " + maxBytes);
    }
    return client.read(
        "read of " + keys,
        consistency,
        node -> reader.read(node, fromOffset, maxBytes, consistency == Consistency.LINEARIZABLE));
  }

  @Override
  public CompletableFuture<Long> startOffset() {
    return client.request(
        "start offset of " + keys,
        node -> reader.head(node, false).thenApply(head -> head.start().offset()));
  }

  @Override
  public CompletableFuture<Long> highWatermark(Consistency consistency) {
    return client.read(
        "high watermark of " + keys,
        consistency,
        node ->
            reader
                .head(node, consistency == Consistency.LINEARIZABLE)
                .thenApply(head -> reader.highWatermark()));
  }

  /** Fails the pending appends. Must be called on the client's thread. */
  void close() {
    appender.failAll(ErrorCode.CLOSED, KvClient.CLOSED);
  }
}
