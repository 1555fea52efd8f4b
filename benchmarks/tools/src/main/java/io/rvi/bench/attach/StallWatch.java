package io.rvi.bench.attach;

import io.rvi.bench.attach.Disturbance.Stall;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.Outcome;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Detects the stalls of a running load, so that they can be shown in the timeline of events. In a
 * stall, a partition acknowledges nothing while an append waits. The reported figures are computed
 * separately, from the load's raw file of operations.
 */
final class StallWatch {
  private static final long NOTABLE_NS = 50_000_000;

  private final OperationLog log;
  private final IntPredicate isOverflowed;
  private final PlacementWatch placement;
  private final Pauses pauses = new Pauses();

  /** For each partition, the index of the first append after the last acknowledged one. */
  private final int[] waiting;

  private int seen;

  StallWatch(
      OperationLog log, IntPredicate isOverflowed, PlacementWatch placement, int partitions) {
    this.log = log;
    this.isOverflowed = isOverflowed;
    this.placement = placement;
    this.waiting = IntStream.range(0, partitions).toArray();
  }

  /** Returns the stalls that have ended since the last call, at most one for each leader. */
  List<Stall> ended() {
    for (; seen < log.size(); seen++) {
      pauses.add(log.intendedNs(seen), log.sentNs(seen));
    }
    Map<Integer, Stall> byLeader = new TreeMap<>();
    for (int partition = 0; partition < waiting.length; partition++) {
      // Consider only appends that ended before the latest send. A stall may be due to a pause of
      // rvi itself, and such a pause is detected only once the next append has been sent.
      for (int i = waiting[partition];
          i < seen && log.outcome(i) != Outcome.TIMED_OUT && log.endedNs(i) <= log.sentNs(seen - 1);
          i += waiting.length) {
        if (log.outcome(i) == Outcome.COMMITTED) {
          boolean isNotable = note(byLeader, partition, log.endedNs(i), false);
          waiting[partition] = i + waiting.length;
          if (isNotable) {
            break;
          }
        } else if (i == waiting[partition] && isOverflowed.test(i)) {
          waiting[partition] += waiting.length;
        }
      }
    }
    return List.copyOf(byLeader.values());
  }

  /**
   * Returns the stalls that were still in progress when the load ended. Call this after {@link
   * #ended} returns no more stalls.
   */
  List<Stall> open() {
    Map<Integer, Stall> byLeader = new TreeMap<>();
    for (int partition = 0; partition < waiting.length; partition++) {
      if (waiting[partition] < seen) {
        var unused = note(byLeader, partition, log.sentNs(seen - 1), true);
      }
    }
    return List.copyOf(byLeader.values());
  }

  private boolean note(Map<Integer, Stall> byLeader, int partition, long endNs, boolean isOpen) {
    int first = waiting[partition];
    long fromNs =
        Math.max(log.sentNs(first), first == partition ? 0 : log.endedNs(first - waiting.length));
    if (endNs - fromNs < NOTABLE_NS) {
      return false;
    }
    int leader = placement.leaderAt(partition, fromNs);
    boolean isOwn = Pauses.distort(endNs - fromNs, pauses.awakeNs(endNs) - pauses.awakeNs(fromNs));
    byLeader.merge(
        leader,
        new Stall(endNs, endNs - fromNs, leader, 1, isOpen, isOwn),
        (earlier, next) -> {
          Stall longer = earlier.lengthNs() > next.lengthNs() ? earlier : next;
          return new Stall(
              longer.endNs(),
              longer.lengthNs(),
              leader,
              earlier.partitions() + 1,
              isOpen,
              longer.isOwn());
        });
    return true;
  }
}
