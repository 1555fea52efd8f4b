package io.rvi.bench.history;

import io.rvi.api.Appended;
import io.rvi.api.ReplicatedLog;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A producer that records its appends in the history. Use one instance per client and log, from a
 * single thread, because sequence numbers follow the call order. The log may contain the records of
 * in-flight appends, so close the producer before the history to record those appends too.
 */
public final class RecordedProducer implements AutoCloseable {
  private final ReplicatedLog log;
  private final int producer;
  private final int recordBytes;
  private final HistoryWriter history;
  private final LongSupplier clockNs;

  /** The in-flight appends, by sequence number. */
  private final Map<Long, Sent> pending = new ConcurrentHashMap<>();

  private long nextSequence;

  /** An in-flight append. */
  private record Sent(long sequence, int hash, long intendedNs, long sentNs) {}

  /**
   * Creates a producer.
   *
   * @param producer the producer's id, unique within the history
   * @param recordBytes the record size, at least {@link Payload#BYTES_MIN}
   * @param clockNs the history's clock
   */
  public RecordedProducer(
      ReplicatedLog log,
      int producer,
      int recordBytes,
      HistoryWriter history,
      LongSupplier clockNs) {
    this.log = log;
    this.producer = producer;
    this.recordBytes = recordBytes;
    this.history = history;
    this.clockNs = clockNs;
    history.expectPayloads(recordBytes);
  }

  /**
   * Appends the next record.
   *
   * @param intendedNs the scheduled send time on the history's clock
   * @return a future with the result of {@link ReplicatedLog#append}, which completes only after
   *     the result has been recorded
   */
  public CompletableFuture<Appended> append(long intendedNs) {
    long sequence = nextSequence++;
    byte[] payload = Payload.encode(producer, sequence, recordBytes);
    int hash = Payload.storedHash(payload);
    Sent sent = new Sent(sequence, hash, intendedNs, clockNs.getAsLong());
    pending.put(sequence, sent);
    return log.append(payload).whenComplete((appended, failure) -> ended(sent, appended, failure));
  }

  private void ended(Sent sent, @Nullable Appended appended, @Nullable Throwable failure) {
    if (pending.remove(sent.sequence())
        != null) { // If the append is no longer pending, close() has already recorded it.
      long offset = appended == null ? -1 : appended.offset();
      record(sent, clockNs.getAsLong(), AppendOutcome.of(failure), offset);
    }
  }

  private void record(Sent sent, long endedNs, AppendOutcome outcome, long offset) {
    history.record(
        new HistoryEvent.Append(
            producer,
            sent.sequence(),
            sent.hash(),
            sent.intendedNs(),
            sent.sentNs(),
            endedNs,
            outcome,
            offset));
  }

  /** Returns the number of appends started so far. */
  public long begun() {
    return nextSequence;
  }

  /**
   * Records each in-flight append as unknown. Its actual outcome is ignored if it arrives later.
   */
  @Override
  public void close() {
    for (Sent sent : List.copyOf(pending.values())) {
      if (pending.remove(sent.sequence()) != null) {
        record(sent, HistoryEvent.NEVER_NS, AppendOutcome.UNKNOWN, -1);
      }
    }
  }
}
