package io.rvi.bench.check;

import io.rvi.bench.check.HistoryEvent.Deleted;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Decides how much of a deleted prefix retention explains. Every doubt counts in the backend's
 * favour, so a deletion that is rejected here certainly broke the policy.
 */
final class DeletionRules {
  /** Nodes judge ages by wall clocks, which may differ between hosts. */
  private static final long CLOCK_SKEW_MS = 1_000;

  private final Appends appends;
  private final CommittedRecords placements;

  DeletionRules(Appends appends, CommittedRecords placements) {
    this.appends = appends;
    this.placements = placements;
  }

  /** The end of the longest deleted prefix that the policy allows. Needs all events. */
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
        long ageMs = TimeUnit.NANOSECONDS.toMillis(deleted.seenNs() - sentNs);
        return (policy.ageMs() > 0 && ageMs + CLOCK_SKEW_MS > policy.ageMs())
            || mayBeFull(deleted, start, sentNs);
      }
    }
    return start == 0 || !policy.keepsAll();
  }

  /**
   * Counts the records that remain, and every append that was still in flight when the newest
   * deleted record was sent, because a replica may have stored it afterwards whatever its outcome.
   */
  private boolean mayBeFull(Deleted deleted, int start, long newestSentNs) {
    List<Integer> sizes = deleted.recordBytes();
    long[] records = new long[1];
    long[] bytes = new long[1];
    for (AppendOutcome outcome : AppendOutcome.values()) {
      appends.forEach(
          outcome,
          id -> {
            if (appends.offset(id) >= start || appends.endedNs(id) >= newestSentNs) {
              records[0]++;
              bytes[0] += sizes.get(Math.min(Appends.producer(id), sizes.size() - 1));
            }
          });
    }
    return deleted.policy().mayBeFilledBy(records[0], bytes[0]);
  }
}
