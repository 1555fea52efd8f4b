package io.rvi.reference.ratis.stock;

import io.rvi.api.Appended;
import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogRecord;
import io.rvi.api.NotCommittedException;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.RequestFailedException;
import io.rvi.api.UnknownOutcomeException;
import io.rvi.spi.CommonSettings;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The log of one partition. It keeps up to {@code inFlight} batches outstanding, and submits each
 * batch to RaftClient exactly once. A batch that misses the deadline has an unknown outcome,
 * because RaftClient keeps retrying it.
 */
final class Log implements ReplicatedLog {
  /**
   * The maximum number of records in a batch. It limits the size of an entry that consists of empty
   * records.
   */
  private static final int BATCH_RECORDS_MAX = 16_384;

  /** The minimum size counted per record, so that pendingBytes also limits empty records. */
  private static final int PENDING_BYTES_MIN = 16;

  private final Client client;
  private final String topic;
  private final int partition;
  private final int recordBytesMax;
  private final int pendingBytesMax;
  private final int batchBytes;
  private final int inFlightMax;
  private final AtomicLong highWatermark = new AtomicLong();

  /** The batch sequence number. Used only on the client's sender thread. */
  private long sequence;

  // Guarded by this. Both collections hold appends in call order, and {@code waiting} is a suffix
  // of {@code open}.
  private final Set<Pending> open = new LinkedHashSet<>();
  private final Deque<Pending> waiting = new ArrayDeque<>();
  private int inFlight;
  private boolean timerSet;

  Log(Client client, String topic, int partition) {
    this.client = client;
    this.topic = topic;
    this.partition = partition;
    recordBytesMax = client.settings.get(CommonSettings.RECORD_BYTES_MAX);
    pendingBytesMax = client.settings.get(CommonSettings.PENDING_BYTES);
    batchBytes = client.settings.get(CommonSettings.BATCH_BYTES);
    inFlightMax = client.settings.get(CommonSettings.IN_FLIGHT);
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
  public synchronized CompletableFuture<Appended> append(byte[] payload) {
    if (client.isClosed()) {
      return refused(ErrorCode.CLOSED, Client.CLOSED);
    }
    if (payload.length > recordBytesMax) {
      return refused(
          ErrorCode.RECORD_TOO_LARGE,
          payload.length + " bytes exceed record.bytes.max, " + recordBytesMax);
    }
    long before = client.pendingBytes.getAndAdd(weight(payload));
    if (before > 0 && before + weight(payload) > pendingBytesMax) {
      client.pendingBytes.addAndGet(-weight(payload));
      return refused(ErrorCode.OVERLOADED, "incomplete appends have reached pendingBytes");
    }
    Pending pending = new Pending(payload.clone(), System.nanoTime() + client.deadline.toNanos());
    open.add(pending);
    waiting.add(pending);
    proceed();
    return pending.future;
  }

  private static int weight(byte[] payload) {
    return Math.max(PENDING_BYTES_MIN, payload.length);
  }

  private CompletableFuture<Appended> refused(ErrorCode code, String why) {
    return CompletableFuture.failedFuture(new NotCommittedException(code, appendFailed(why)));
  }

  private String appendFailed(String why) {
    return "append to " + topic + "-" + partition + ": " + why;
  }

  private synchronized void proceed() {
    if (!timerSet && !open.isEmpty()) {
      timerSet = true;
      long leftNanos = open.iterator().next().deadlineNanos - System.nanoTime();
      // The timer must not use the sender thread, which may be blocked at the deadline.
      CompletableFuture.delayedExecutor(leftNanos, TimeUnit.NANOSECONDS, Runnable::run)
          .execute(this::expire);
    }
    if (inFlight < inFlightMax && !waiting.isEmpty()) {
      client.sender.execute(this::send);
    }
  }

  private void send() {
    for (List<Pending> next = nextBatch(); !next.isEmpty(); next = nextBatch()) {
      List<Pending> batch = next;
      List<byte[]> records = batch.stream().map(pending -> pending.payload).toList();
      Request request = new Request(Request.Kind.APPEND, topic, partition, sequence++, 0, records);
      var sent =
          client
              .raft
              .async()
              .send(request.encode())
              .thenApply(answer -> Reply.decode(answer.getMessage()));
      var unused = sent.whenComplete((reply, failure) -> finish(batch, reply, failure));
    }
  }

  private synchronized List<Pending> nextBatch() {
    List<Pending> batch = new ArrayList<>();
    long bytes = 0;
    while (inFlight < inFlightMax && !waiting.isEmpty() && batch.size() < BATCH_RECORDS_MAX) {
      bytes += waiting.getFirst().payload.length;
      if (bytes > batchBytes && !batch.isEmpty()) {
        break;
      }
      waiting.getFirst().mayBeStored = true;
      batch.add(waiting.removeFirst());
    }
    inFlight += batch.isEmpty() ? 0 : 1;
    return batch;
  }

  private void finish(List<Pending> batch, @Nullable Reply reply, @Nullable Throwable failure) {
    synchronized (this) {
      inFlight--;
      batch.forEach(this::release);
      proceed();
    }
    if (reply == null) {
      fail(batch, ErrorCode.LEADER_CHANGED, "RaftClient failed with " + failure);
      return;
    }
    ErrorCode refusal = reply.refusal();
    if (refusal != null) {
      batch.forEach(pending -> pending.mayBeStored = refusal == ErrorCode.LEADER_CHANGED);
      fail(batch, refusal, Client.explain(refusal));
      return;
    }
    highWatermark.accumulateAndGet(reply.end(), Math::max);
    long offset = reply.end() - batch.size();
    for (Pending pending : batch) {
      pending.future.complete(new Appended(offset++, reply.term()));
    }
  }

  private void expire() {
    long now = System.nanoTime();
    List<Pending> expired;
    synchronized (this) {
      timerSet = false;
      expired = releaseWhile(pending -> pending.deadlineNanos - now <= 0);
      proceed();
    }
    fail(expired, ErrorCode.DEADLINE_EXCEEDED, client.late());
  }

  void close() {
    fail(releaseWhile(pending -> true), ErrorCode.CLOSED, Client.CLOSED);
  }

  private synchronized List<Pending> releaseWhile(Predicate<Pending> isDue) {
    List<Pending> due = open.stream().takeWhile(isDue).toList();
    due.forEach(this::release);
    while (!waiting.isEmpty() && !open.contains(waiting.getFirst())) {
      waiting.removeFirst();
    }
    return due;
  }

  private void release(Pending pending) {
    if (open.remove(pending)) {
      client.pendingBytes.addAndGet(-weight(pending.payload));
    }
  }

  private void fail(List<Pending> appends, ErrorCode code, String why) {
    for (Pending pending : appends) {
      pending.future.completeExceptionally(
          pending.mayBeStored
              ? new UnknownOutcomeException(code, appendFailed(why))
              : new NotCommittedException(code, appendFailed(why)));
    }
  }

  @Override
  public CompletableFuture<Batch> read(long from, int maxBytes, Consistency consistency) {
    if (maxBytes < 1) {
      return Client.failed(
          ErrorCode.INVALID_ARGUMENT, "maxBytes must be 1 or more, not " + maxBytes);
    }
    return query(from, maxBytes, consistency).thenApply(reply -> batch(from, reply));
  }

  private Batch batch(long from, Reply reply) {
    if (from < 0 || from > reply.end()) {
      throw new RequestFailedException(
          ErrorCode.OFFSET_OUT_OF_RANGE,
          "offset %s of %s-%s is outside the readable range 0 to %s"
              .formatted(from, topic, partition, reply.end()));
    }
    List<LogRecord> records =
        IntStream.range(0, reply.records().size())
            .mapToObj(i -> new LogRecord(from + i, reply.records().get(i)))
            .toList();
    return new Batch(from, records, reply.end());
  }

  @Override
  public CompletableFuture<Long> highWatermark(Consistency consistency) {
    return query(0, 0, consistency).thenApply(reply -> highWatermark.get());
  }

  private CompletableFuture<Reply> query(long from, int maxBytes, Consistency consistency) {
    if (consistency == Consistency.LINEARIZABLE && !client.isClosed()) {
      return Client.failed(
          ErrorCode.UNSUPPORTED, "Ratis's default reads are not linearizable; read at COMMITTED");
    }
    Request read = new Request(Request.Kind.READ, topic, partition, from, maxBytes, List.of());
    long seen = highWatermark.get();
    // A deposed leader may still answer, with a lower end offset than this client has seen.
    return client.ask(
        "read of " + topic + "-" + partition,
        read,
        reply -> {
          highWatermark.accumulateAndGet(reply.end(), Math::max);
          return reply.end() >= seen;
        });
  }

  /** An append that has not completed. */
  private static final class Pending {
    final CompletableFuture<Appended> future = new CompletableFuture<>();
    final byte[] payload;
    final long deadlineNanos;
    volatile boolean mayBeStored;

    Pending(byte[] payload, long deadlineNanos) {
      this.payload = payload;
      this.deadlineNanos = deadlineNanos;
    }
  }
}
