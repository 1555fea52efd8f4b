package io.rvi.isr.protocol;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks each producer's recent batches, so that a retry is recognised and gets its original offset
 * (R13, G13).
 *
 * <p>For each producer, the state keeps all batches that could still be truncated, plus as many
 * committed batches as a producer can have in flight. Truncating at or above the high watermark
 * therefore never loses the producer's sequence, and the log need not be read again.
 *
 * <p>A forgotten producer looks like a new one. The state therefore accepts an unknown producer's
 * batch only if no copy of it can be among the forgotten batches.
 *
 * <p>At startup, the state is rebuilt by calling {@link #restartAt}, and then {@link #append} for
 * each later batch in order. Mutable and not thread-safe.
 */
public final class ProducerState {
  private final int committedBatchesMax;
  private final int producersMax;

  // The producers by id, least recently active first.
  private final Map<Long, Producer> producers = new LinkedHashMap<>(16, 0.75f, true);

  // Every batch whose producer is not remembered lies below this offset. It is at most the log end.
  private long forgottenEnd;

  /**
   * Creates an empty state.
   *
   * @param committedBatchesMax how many committed batches of each producer are remembered
   * @param producersMax how many producers are remembered
   */
  public ProducerState(int committedBatchesMax, int producersMax) {
    this.committedBatchesMax = committedBatchesMax;
    this.producersMax = producersMax;
  }

  /** The result of checking a client's batch against its producer's history. */
  public sealed interface Verdict {
    /** The batch is next in sequence and should be appended. */
    record Fresh() implements Verdict {}

    /** The batch is already in the log at {@code baseOffset}. */
    record Duplicate(long baseOffset) implements Verdict {}

    /** The batch must be rejected with {@code error}. */
    record Refused(ProduceError error) implements Verdict {}
  }

  private static final Verdict FRESH = new Verdict.Fresh();

  /**
   * Checks a client's batch against its producer's epoch and sequence numbers.
   *
   * @param offsetMin the lowest offset at which any attempt can have stored the batch
   */
  public Verdict judge(RecordBatch batch, long offsetMin) {
    if (batch.producerId() == RecordBatch.NO_PRODUCER) {
      return FRESH;
    }
    Producer producer = producers.get(batch.producerId());
    if (producer == null && offsetMin < forgottenEnd) {
      return new Verdict.Refused(ProduceError.UNKNOWN_PRODUCER);
    }
    long first = batch.firstSequence();
    if (producer == null || batch.producerEpoch() > producer.epoch) {
      return first == 0 ? FRESH : new Verdict.Refused(ProduceError.OUT_OF_ORDER_SEQUENCE);
    }
    if (batch.producerEpoch() < producer.epoch) {
      return new Verdict.Refused(ProduceError.FENCED_PRODUCER);
    }
    if (first == producer.nextSequence) {
      return FRESH;
    }
    if (first > producer.nextSequence) {
      return new Verdict.Refused(ProduceError.OUT_OF_ORDER_SEQUENCE);
    }
    Stored stored = producer.find(first, batch.count());
    return stored != null
        ? new Verdict.Duplicate(stored.baseOffset)
        : new Verdict.Refused(ProduceError.DUPLICATE_FORGOTTEN);
  }

  /**
   * Records a batch that was appended to the log at {@code baseOffset}.
   *
   * @param highWatermark the offset below which the log will not be truncated
   */
  public void append(RecordBatch batch, long baseOffset, long highWatermark) {
    if (batch.producerId() == RecordBatch.NO_PRODUCER) {
      return;
    }
    Producer producer = producers.get(batch.producerId());
    if (producer == null) {
      producer = new Producer();
      producers.put(batch.producerId(), producer);
    }
    producer.append(batch, baseOffset);
    producer.forgetCommittedBeyond(committedBatchesMax, highWatermark);
    forgetSilentProducers(highWatermark);
  }

  /** Forgets the batches at or above a new log end. */
  public void truncateTo(long logEnd) {
    producers.values().removeIf(producer -> producer.truncateTo(logEnd));
    forgottenEnd = Math.min(forgottenEnd, logEnd);
  }

  /** Forgets every producer, and continues with the batch at {@code offset}. */
  public void restartAt(long offset) {
    producers.clear();
    forgottenEnd = offset;
  }

  /** All remembered batches in offset order, from which {@link #append} can rebuild the state. */
  public List<Entry> entries() {
    List<Entry> entries = new ArrayList<>();
    producers.forEach(
        (id, producer) -> {
          for (Stored stored : producer.batches) {
            entries.add(
                new Entry(id, stored.epoch, stored.firstSequence, stored.count, stored.baseOffset));
          }
        });
    entries.sort((a, b) -> Long.compare(a.baseOffset, b.baseOffset));
    return entries;
  }

  private void forgetSilentProducers(long highWatermark) {
    if (producers.size() <= producersMax) {
      return;
    }
    var eldest = producers.entrySet().iterator();
    while (producers.size() > producersMax && eldest.hasNext()) {
      long endOffset = eldest.next().getValue().endOffset();
      if (endOffset <= highWatermark) {
        forgottenEnd = Math.max(forgottenEnd, endOffset);
        eldest.remove();
      }
    }
  }

  /** A remembered batch without its payload. */
  public record Entry(
      long producerId, int producerEpoch, long firstSequence, int count, long baseOffset)
      implements RecordBatch {

    @Override
    public long epoch() {
      return EpochHistory.NO_EPOCH;
    }
  }

  private record Stored(int epoch, long firstSequence, int count, long baseOffset) {}

  /** One producer's recent batches. */
  private static final class Producer {
    // The batches in offset order. Producer epochs never decrease along the queue.
    private final ArrayDeque<Stored> batches = new ArrayDeque<>(4);
    private int epoch;
    // The next sequence number expected from the producer in its current epoch.
    private long nextSequence;

    void append(RecordBatch batch, long baseOffset) {
      epoch = batch.producerEpoch();
      nextSequence = batch.firstSequence() + batch.count();
      batches.addLast(new Stored(epoch, batch.firstSequence(), batch.count(), baseOffset));
    }

    @Nullable Stored find(long firstSequence, int count) {
      for (Stored stored : batches) {
        boolean same =
            stored.epoch == epoch && stored.firstSequence == firstSequence && stored.count == count;
        if (same) {
          return stored;
        }
      }
      return null;
    }

    long endOffset() {
      Stored last = batches.getLast();
      return last.baseOffset + last.count;
    }

    /** Drops the oldest batches, keeping at least {@code max} committed ones. */
    void forgetCommittedBeyond(int max, long highWatermark) {
      while (batches.size() > max && nthIsCommitted(max, highWatermark)) {
        batches.removeFirst();
      }
    }

    private boolean nthIsCommitted(int n, long highWatermark) {
      int index = 0;
      for (Stored stored : batches) {
        if (index++ == n) {
          return stored.baseOffset + stored.count <= highWatermark;
        }
      }
      return false;
    }

    /** Drops the truncated batches. Returns true if none remain. */
    boolean truncateTo(long logEnd) {
      while (!batches.isEmpty() && endOffset() > logEnd) {
        batches.removeLast();
      }
      if (batches.isEmpty()) {
        return true;
      }
      Stored last = batches.getLast();
      epoch = last.epoch;
      nextSequence = last.firstSequence + last.count;
      return false;
    }
  }
}
