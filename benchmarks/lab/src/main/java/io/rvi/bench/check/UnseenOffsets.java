package io.rvi.bench.check;

import io.rvi.bench.check.Violation.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Accounts for deleted offsets at which no record was ever observed. Each such offset must have
 * held a different append that has an unknown outcome and was not observed elsewhere. Otherwise the
 * log stored a retry twice, or stored a record that it had refused.
 *
 * <p>A history with many faults has many such appends that were never stored, so merely counting
 * them could hide any duplicate. An append therefore accounts only for an offset at which {@link
 * OrderRules} would have accepted it.
 */
final class UnseenOffsets {
  private final Appends appends;
  private final CommittedRecords placements;
  private final List<Range> candidates = new ArrayList<>();

  /**
   * The append id at which the last search stopped. The search looks for the producer's next append
   * with a known offset.
   */
  private long successor = -1;

  /** The offsets that an append can have taken; {@code to} is exclusive. */
  private record Range(long from, long to) {}

  private UnseenOffsets(Appends appends, CommittedRecords placements) {
    this.appends = appends;
    this.placements = placements;
  }

  /** Checks the offsets below {@code start}. The history must hold every append. */
  static void check(Appends appends, CommittedRecords placements, long start, Violations found) {
    if (start > 0) {
      UnseenOffsets unseen = new UnseenOffsets(appends, placements);
      appends.forEach(AppendOutcome.UNKNOWN, unseen::consider);
      unseen.match(start, found);
    }
  }

  /**
   * Adds an append as a candidate, unless its offset is known. Must be called with ascending ids.
   */
  private void consider(long id) {
    if (appends.offset(id) >= 0) {
      return;
    }
    successor = Math.max(successor, id);
    while (exists(successor) && appends.offset(successor) < 0) {
      successor++;
    }
    long to = exists(successor) ? appends.offset(successor) : Long.MAX_VALUE;
    candidates.add(new Range(placements.knownBefore(appends.sentNs(id)), to));
  }

  private boolean exists(long id) {
    return appends.has(Appends.producer(id), Appends.sequence(id));
  }

  /**
   * Assigns each offset the candidate whose range ends first. This greedy choice accounts for as
   * many offsets as possible.
   */
  private void match(long start, Violations found) {
    candidates.sort(Comparator.comparingLong(Range::from));
    PriorityQueue<Long> ends = new PriorityQueue<>();
    int next = 0;
    for (int offset = 0; offset < start; offset++) {
      if (placements.at(offset) >= 0) {
        continue;
      }
      while (next < candidates.size() && candidates.get(next).from() <= offset) {
        ends.add(candidates.get(next++).to());
      }
      while (!ends.isEmpty() && ends.element() <= offset) {
        ends.remove();
      }
      if (ends.poll() == null) {
        int unexplained = offset;
        found.add(
            Kind.HOLE,
            () ->
                "no append accounts for the deleted offset "
                    + unexplained
                    + ", so the log stored a record twice or stored one that it had refused");
      }
    }
  }
}
