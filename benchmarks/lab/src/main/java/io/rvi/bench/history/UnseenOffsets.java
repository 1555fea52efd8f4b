package io.rvi.bench.history;

import io.rvi.bench.history.Violation.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Checks the offsets that retention deleted and at which no record was ever acknowledged or
 * observed. Each such offset must be matched with a separate append whose outcome is unknown and
 * whose record was not observed elsewhere. If there is no match, the log stored a retried append
 * twice, or stored a record that it had refused.
 *
 * <p>Comparing the numbers of offsets and appends is not enough. A history with many faults has
 * many appends with an unknown outcome that were never stored, and these could hide any duplicate.
 * An append is therefore matched only with an offset at which {@link OrderRules} would have
 * accepted it.
 */
final class UnseenOffsets {
  private final Appends appends;
  private final CommittedRecords placements;
  private final List<Range> candidates = new ArrayList<>();

  /**
   * The append id at which {@code consider} last stopped searching for the producer's next append
   * with a known offset.
   */
  private long successor = -1;

  /** The range of offsets at which an append may have been stored; {@code to} is exclusive. */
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
   * Matches each unobserved offset with the eligible candidate whose range ends first. This greedy
   * choice matches as many offsets as possible.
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
