package io.rvi.raft.client;

import io.rvi.api.Appended;
import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.RequestFailedException;
import io.rvi.client.Appender;
import io.rvi.client.Pipeline;
import io.rvi.raft.wire.Query;
import io.rvi.raft.wire.ReadReply;
import io.rvi.raft.wire.ReplicaStatus;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/** The client's handle to one partition, shared by all callers that open it. */
final class Partition implements ReplicatedLog {
  /** A placeholder group id. A partition's state machine ignores the group id in a status query. */
  private static final UUID NO_GROUP = new UUID(0, 0);

  private final String topic;
  private final int number;
  private final Appender appender;
  private final Topics topics;
  private final GroupCalls calls;
  private final Pipeline pipeline;

  /** The largest high watermark that this client has seen. It never decreases. */
  private final AtomicLong seen = new AtomicLong();

  Partition(String topic, int number, Topics topics, Links links, Pipeline pipeline) {
    this.topic = topic;
    this.number = number;
    this.topics = topics;
    this.calls = new GroupCalls(links, pipeline);
    this.pipeline = pipeline;
    this.appender =
        pipeline.appender(name(), new PartitionRoute(topic, number, topics, links, pipeline));
  }

  @Override
  public String topic() {
    return topic;
  }

  @Override
  public int partition() {
    return number;
  }

  @Override
  public CompletableFuture<Appended> append(byte[] payload) {
    return appender.append(payload);
  }

  @Override
  public CompletableFuture<Batch> read(long fromOffset, int maxBytes, Consistency consistency) {
    if (maxBytes < 1) {
      return CompletableFuture.failedFuture(
          new RequestFailedException(
              ErrorCode.INVALID_ARGUMENT,
              name() + ": maxBytes must be 1 or more, not " + maxBytes));
    }
    return ask(
        "read of " + name(),
        new Query.Read(fromOffset, maxBytes),
        consistency,
        ReadReply::parse,
        ReadReply::highWatermark,
        reply -> batch(fromOffset, reply));
  }

  /** Reads at an invalid offset, because that refusal has the start offset and no records. */
  @Override
  public CompletableFuture<Long> startOffset() {
    return ask(
        "start offset of " + name(),
        new Query.Read(-1, 1),
        Consistency.COMMITTED,
        ReadReply::parse,
        ReadReply::highWatermark,
        ReadReply::startOffset);
  }

  @Override
  public CompletableFuture<Long> highWatermark(Consistency consistency) {
    return ask(
        "high watermark of " + name(),
        new Query.Status(NO_GROUP),
        consistency,
        ReplicaStatus::parse,
        ReplicaStatus::highWatermark,
        status -> seen.get());
  }

  /**
   * Sends a query to the leader, and retries until the reply is neither empty nor stale. A reply is
   * stale if its high watermark is below the one that this client had seen when the read began. A
   * stale reply usually comes from a deposed leader, so the retries are linearizable. A stale reply
   * to a linearizable read proves that the cluster was rolled back, as by a restore from a backup.
   */
  private <R, T> CompletableFuture<T> ask(
      String what,
      Query query,
      Consistency consistency,
      Function<ByteString, R> parse,
      ToLongFunction<R> highWatermark,
      Function<R, T> result) {
    long deadline = pipeline.deadline();
    // Read the known high watermark once, not on each retry. Otherwise concurrent reads could keep
    // raising it and make every reply look stale.
    long seenBefore = seen.get();
    AtomicBoolean linearizable = new AtomicBoolean(consistency == Consistency.LINEARIZABLE);
    Function<ByteString, @Nullable T> accept =
        content -> {
          if (content.isEmpty()) {
            return null;
          }
          R reply = parse.apply(content);
          long mark = highWatermark.applyAsLong(reply);
          if (mark >= seenBefore) {
            seen.accumulateAndGet(mark, Math::max);
            return result.apply(reply);
          }
          if (linearizable.getAndSet(true)) {
            throw Rollback.provenBy(
                name() + " ends at offset " + mark + " after it had reached " + seenBefore);
          }
          return null;
        };
    GroupCalls.Call<T> call =
        new GroupCalls.Call<>(
            (link, group) ->
                link.read(
                    group, (linearizable.get() ? new Query.Linearizable(query) : query).encode()),
            accept);
    return pipeline.operate(
        what,
        deadline,
        () -> topics.obstacle(topic, number),
        operation ->
            GroupCalls.then(
                operation,
                topics.leaders(topic, number, deadline),
                leaders -> calls.attempt(operation, leaders, deadline, call)));
  }

  private Batch batch(long fromOffset, ReadReply reply) {
    return switch (reply.verdict()) {
      case OK -> new Batch(fromOffset, reply.records(fromOffset), reply.highWatermark());
      case OUT_OF_RANGE ->
          throw new RequestFailedException(
              ErrorCode.OFFSET_OUT_OF_RANGE,
              rangeText(fromOffset, reply.startOffset() + " to " + reply.highWatermark()));
      case FAILED ->
          throw new RequestFailedException(
              ErrorCode.STORAGE, name() + ": the leader can't read its log: " + reply.complaint());
    };
  }

  private String rangeText(long offset, String range) {
    return name() + ": offset " + offset + " is outside the readable range, " + range;
  }

  private String name() {
    return topic + "/" + number;
  }
}
