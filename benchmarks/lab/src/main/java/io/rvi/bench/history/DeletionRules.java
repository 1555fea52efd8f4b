package io.rvi.bench.history;

import io.rvi.bench.history.HistoryEvent.Deleted;
import java.util.List;

/**
 * Decides how much of a log's deleted prefix the retention policy can account for. Doubts are
 * resolved in the backend's favour, so a deletion that is rejected here certainly violated the
 * policy.
 */
final class DeletionRules {
  /** An upper bound on the header bytes that a backend stores for a batch with a single record. */
  private static final int FRAMING_BYTES = 256;

  /**
   * The number of copies of a batch that may be sent without a pause: the original and one resend.
   */
  private static final int PROMPT_COPIES = 2;

  /** The shortest pause of the Raft client between repeated resends. */
  private static final long RESEND_PAUSE_NS = 5_000_000;

  private final Appends appends;
  private final CommittedRecords placements;

  DeletionRules(Appends appends, CommittedRecords placements) {
    this.appends = appends;
    this.placements = placements;
  }

  /**
   * Returns the end offset of the longest deleted prefix that the policy allows. Call this only
   * after all events have been collected.
   */
  long allowedStart(Deleted deleted) {
    int low = 0;
    int high = (int) Math.min(deleted.startOffset(), placements.size());
    if (allows(deleted, high)) {
      return high;
    }
    while (high - low > 1) {
      int middle = (low + high) >>> 1;
      if (allows(deleted, middle)) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private boolean allows(Deleted deleted, int start) {
    RetentionPolicy policy = deleted.policy();
    for (int offset = start - 1; offset >= 0; offset--) {
      long newest = placements.at(offset);
      if (newest >= 0) {
        long sentNs = appends.sentNs(newest);
        return policy.mayDelete(deleted.seenNs() - sentNs, laterBytes(deleted, start, sentNs));
      }
    }
    return start == 0 || !policy.keepsAll();
  }

  /**
   * Returns an upper bound on the size of the log after the deleted prefix. The bound includes the
   * remaining records. It also includes every append that was still in flight when the newest
   * deleted record was sent, because a replica may have stored that append afterwards. Appends that
   * were reported as not committed are excluded, because both backends report this only if no
   * replica has stored the append.
   */
  private double laterBytes(Deleted deleted, int start, long newestSentNs) {
    double[] bytes = new double[1];
    for (AppendOutcome outcome : List.of(AppendOutcome.COMMITTED, AppendOutcome.UNKNOWN)) {
      appends.forEach(
          outcome,
          id -> {
            if (appends.sentNs(id) <= deleted.seenNs()
                && (appends.offset(id) >= start || appends.endedNs(id) >= newestSentNs)) {
              bytes[0] += storedBytes(deleted, id);
            }
          });
    }
    return bytes[0];
  }

  /**
   * Returns an upper bound on the bytes that an append takes on disk. Raft logs every resend and
   * discards the duplicate only when applying it, so a slow append can take more space.
   */
  private double storedBytes(Deleted deleted, long id) {
    List<Integer> sizes = deleted.recordBytes();
    int payload = sizes.get(Math.min(Appends.producer(id), sizes.size() - 1));
    long inFlightNs = Math.min(appends.endedNs(id), deleted.seenNs()) - appends.sentNs(id);
    long copies = PROMPT_COPIES + inFlightNs / RESEND_PAUSE_NS;
    return (double) copies * (payload + FRAMING_BYTES);
  }
}
