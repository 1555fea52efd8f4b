package io.rvi.raft.machine;

import io.rvi.raft.storage.Snapshot;
import io.rvi.raft.wire.AppendReply;
import io.rvi.raft.wire.AppendRequest;
import java.util.List;

/**
 * The replicated state of a partition: which batches in the log count as stored, and at which
 * offsets. A duplicate or refused batch stays in the log, but takes no offsets.
 *
 * <p>One thread applies batches in log order, while other threads may look up offsets.
 */
public final class RecordOrder {
  private final OffsetIndex index = new OffsetIndex();
  private final ProducerTable producers = new ProducerTable();

  /** Creates the state of an empty log. */
  public RecordOrder() {}

  /**
   * Applies a batch and returns the reply for its producer.
   *
   * @param term the term of the batch's log entry
   * @param logIndex the index of that entry
   */
  public AppendReply apply(AppendRequest batch, long term, long logIndex) {
    return switch (producers.check(batch)) {
      case NEW -> {
        long offset = index.append(logIndex, batch.count());
        producers.stored(batch, offset);
        yield new AppendReply(AppendReply.Verdict.STORED, offset, term);
      }
      case DUPLICATE ->
          new AppendReply(AppendReply.Verdict.STORED, producers.offsetOf(batch), term);
      case OUT_OF_SEQUENCE -> new AppendReply(AppendReply.Verdict.OUT_OF_SEQUENCE, -1, term);
      case SETTLED -> new AppendReply(AppendReply.Verdict.SETTLED, -1, term);
      case UNKNOWN_PRODUCER -> new AppendReply(AppendReply.Verdict.UNKNOWN_PRODUCER, end(), term);
    };
  }

  /** The offset after the last record applied. */
  public long end() {
    return index.end();
  }

  /** Skips ahead to the state in a snapshot. Call it on the thread that applies batches. */
  public void restore(Snapshot snapshot) {
    index.startAt(snapshot.startOffset());
    producers.restore(snapshot);
  }

  List<Snapshot.Producer> producers() {
    return producers.rows();
  }

  long forgottenEnd() {
    return producers.forgottenEnd();
  }

  /** The map from offsets to log indexes. */
  OffsetIndex index() {
    return index;
  }
}
