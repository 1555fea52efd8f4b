package io.rvi.raft.machine;

import io.rvi.raft.storage.Snapshot;
import io.rvi.raft.storage.Snapshot.Batch;
import io.rvi.raft.wire.AppendRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Tracks each producer's sequence numbers, so that a retried batch is stored only once.
 *
 * <p>The table is replicated state. Only applied log entries change it, so it is identical on all
 * replicas at the same log index.
 *
 * <p>A sequence number is <em>settled</em> once it is below the producer's {@link
 * AppendRequest#floor}, which means that the producer will never send it again. A batch with the
 * sequence numbers {@code [first, first + count)} is new if it starts at the next expected number,
 * or if all the numbers that it skips are settled ({@code first <= floor}). A batch that its
 * producer abandoned therefore does not block later batches, and can no longer be stored once a
 * later one has been.
 *
 * <p>The table is bounded. It keeps the {@value #PRODUCERS_MAX} producers that appended most
 * recently, and for each of them only the unsettled batches. The producer's in-flight window limits
 * the number of those batches.
 *
 * <p>An evicted producer looks like a new one. The table therefore accepts an unknown producer's
 * batch only if no copy of it can be among the forgotten batches, which all lie below {@link
 * #forgottenEnd}. A batch without an {@link AppendRequest#offsetMin} is never refused for that
 * reason, so that logs of earlier releases keep their offsets. Nor does it count as forgotten,
 * because their snapshots lack what it would take, and replicas would disagree.
 */
final class ProducerTable {
  /**
   * The maximum number of producers, which far exceeds the number of clients that one partition
   * has. Each producer takes a few dozen bytes.
   */
  static final int PRODUCERS_MAX = 10_000;

  /**
   * The maximum number of unsettled batches to keep per producer. It equals the largest window that
   * a client can have.
   */
  static final int BATCHES_MAX = 1_024;

  /** The producers by id, least recently active first. */
  private final Map<UUID, Producer> producers = new LinkedHashMap<>(16, 0.75f, true);

  /** The highest end offset of any evicted producer, or 0. It never decreases. */
  private long forgottenEnd;

  /** The result of {@link #check}. */
  enum Verdict {
    /** The batch is new. The caller must store it and then call {@link #stored}. */
    NEW,
    /** The batch is already in the log, at {@link #offsetOf}. */
    DUPLICATE,
    /** The batch is out of sequence, because an earlier batch is neither stored nor settled. */
    OUT_OF_SEQUENCE,
    /** The batch was either stored or permanently dropped, and the table has no offset for it. */
    SETTLED,
    /** The producer is unknown, and the table may have forgotten a copy of this batch. */
    UNKNOWN_PRODUCER
  }

  /**
   * Classifies a batch from the log, and forgets the batches that are now settled because they lie
   * below this batch's {@code floor}.
   */
  Verdict check(AppendRequest batch) {
    Producer producer = producers.get(batch.producer());
    // A row without a stored batch proves nothing, because it may have replaced an evicted one.
    if ((producer == null || producer.next == 0) && mayHaveForgotten(batch)) {
      return Verdict.UNKNOWN_PRODUCER;
    }
    if (producer == null) {
      producer = add(batch.producer());
    }
    producer.settle(batch.floor());
    if (batch.firstSequence() < producer.next) {
      return producer.find(batch.firstSequence()) < 0 ? Verdict.SETTLED : Verdict.DUPLICATE;
    }
    return batch.firstSequence() <= Math.max(producer.next, batch.floor())
        ? Verdict.NEW
        : Verdict.OUT_OF_SEQUENCE;
  }

  private boolean mayHaveForgotten(AppendRequest batch) {
    return batch.offsetMin() != AppendRequest.NO_OFFSET_MIN && batch.offsetMin() < forgottenEnd;
  }

  private Producer add(UUID id) {
    if (producers.size() >= PRODUCERS_MAX) {
      Iterator<Producer> eldest = producers.values().iterator();
      forgottenEnd = Math.max(forgottenEnd, eldest.next().endOffset);
      eldest.remove();
    }
    Producer producer = new Producer();
    producers.put(id, producer);
    return producer;
  }

  /**
   * Records where a new batch was stored.
   *
   * @param batch a batch that {@link #check} classified as new
   * @param baseOffset the offset of its first record
   */
  void stored(AppendRequest batch, long baseOffset) {
    Producer producer = producers.get(batch.producer());
    if (producer == null) {
      throw new IllegalStateException("a batch of a producer that was not checked first");
    }
    producer.next = batch.firstSequence() + batch.count();
    if (batch.offsetMin() != AppendRequest.NO_OFFSET_MIN) {
      producer.endOffset = baseOffset + batch.count();
    }
    producer.unsettled.addLast(new Batch(batch.firstSequence(), producer.next, baseOffset));
    if (producer.unsettled.size() > BATCHES_MAX) {
      producer.unsettled.removeFirst();
    }
  }

  /** Returns the base offset of a batch that {@link #check} classified as a duplicate. */
  long offsetOf(AppendRequest batch) {
    Producer producer = producers.get(batch.producer());
    return producer == null ? -1 : producer.find(batch.firstSequence());
  }

  /** The table's content, least recently active producer first. */
  List<Snapshot.Producer> rows() {
    List<Snapshot.Producer> rows = new ArrayList<>();
    producers.forEach(
        (id, producer) ->
            rows.add(
                new Snapshot.Producer(
                    id, producer.next, producer.endOffset, List.copyOf(producer.unsettled))));
    return rows;
  }

  long forgottenEnd() {
    return forgottenEnd;
  }

  /**
   * Replaces the table's content with a snapshot's. The order of the rows determines which
   * producers are evicted first.
   */
  void restore(Snapshot snapshot) {
    producers.clear();
    forgottenEnd = snapshot.forgottenEnd();
    for (Snapshot.Producer row : snapshot.producers()) {
      Producer producer = new Producer();
      producer.next = row.next();
      producer.endOffset = row.endOffset();
      producer.unsettled.addAll(row.unsettled());
      producers.put(row.id(), producer);
    }
  }

  /** The number of producers in the table, for tests. */
  int size() {
    return producers.size();
  }

  /** The state of one producer. */
  private static final class Producer {
    /** The next expected sequence number. It starts at 0 and never decreases. */
    long next;

    /** The offset after the last stored batch that had a minimum offset, or 0. */
    long endOffset;

    /** The batches that the producer may still retry, oldest first. */
    final ArrayDeque<Batch> unsettled = new ArrayDeque<>();

    void settle(long floor) {
      while (!unsettled.isEmpty() && unsettled.getFirst().endSequence() <= floor) {
        unsettled.removeFirst();
      }
    }

    long find(long firstSequence) {
      for (Batch batch : unsettled) {
        if (batch.firstSequence() == firstSequence) {
          return batch.baseOffset();
        }
      }
      return -1;
    }
  }
}
