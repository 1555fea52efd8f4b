package io.rvi.bench.attach;

import io.rvi.bench.attach.StallTrial.Gap;
import io.rvi.bench.bundle.OperationLines.Line;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.stats.SampleSize;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;

/** The appends of one {@link Disturbance}. They were sent to the partitions round robin. */
final class DisturbedAppends {
  private static final long NEVER = Long.MAX_VALUE;

  private final Disturbance found;
  private final int partitions;
  private final Pauses pauses = new Pauses();
  private final BitSet overflowed = new BitSet();
  private long[] sentNs = new long[1_024];
  private long[] ackedNs = new long[1_024];
  private int size;
  private long failed;
  private long unsent;

  /**
   * The outcomes of the appends to all partitions.
   *
   * @param failed the appends that the cluster rejected or that timed out
   * @param unsent the appends that rvi's own producer rejected
   * @param p99 the p99 of the appends since the disturbance began
   */
  record Totals(long failed, long unsent, Figure p99) {}

  DisturbedAppends(Disturbance found, int partitions) {
    this.found = found;
    this.partitions = partitions;
  }

  void add(Line line) {
    if (size == sentNs.length) {
      sentNs = Arrays.copyOf(sentNs, 2 * size);
      ackedNs = Arrays.copyOf(ackedNs, 2 * size);
    }
    boolean isOverflowed = line.outcome().equalsIgnoreCase(Outcome.OVERFLOWED.name());
    overflowed.set(size, isOverflowed);
    sentNs[size] = line.sentNs();
    ackedNs[size++] = line.isCommitted() ? line.endedNs() : NEVER;
    if (found.course() != null) {
      pauses.add(line.intendedNs(), line.sentNs());
    }
    // After the load ends, rvi closes its producers, which fails their pending appends. Those
    // appends do not count as failed.
    boolean isAbandoned =
        found.course() != null
            && line.endedNs() >= Math.max(found.endNs(), found.course().closedNs());
    if (isOverflowed || line.outcome().equalsIgnoreCase(Outcome.NOT_COMMITTED.name())) {
      unsent++;
    } else if (!line.isCommitted() && !isAbandoned) {
      failed++;
    }
  }

  /**
   * Returns, for each partition, the longest period in which an append was waiting and nothing was
   * acknowledged.
   */
  List<Gap> gaps(long fromNs, long untilNs) {
    return gaps(fromNs, untilNs, ns -> ns);
  }

  private List<Gap> gaps(long fromNs, long untilNs, LongUnaryOperator clock) {
    return IntStream.range(0, partitions)
        .mapToObj(
            i ->
                Gap.longest(
                    of(i, sentNs, clock),
                    of(i, ackedNs, clock),
                    clock.applyAsLong(fromNs),
                    clock.applyAsLong(untilNs)))
        .toList();
  }

  /**
   * Returns the times of one partition's appends. Appends that overflowed the producer's buffer are
   * left out, so that they cannot start a stall. All partitions share that buffer, so an overflow
   * may be caused by the backlog of a different leader.
   */
  private long[] of(int partition, long[] timesNs, LongUnaryOperator clock) {
    return IntStream.iterate(partition, i -> i < size, i -> i + partitions)
        .filter(i -> !overflowed.get(i))
        .mapToLong(i -> clock.applyAsLong(timesNs[i]))
        .toArray();
  }

  /**
   * Returns the longest stall during the disturbance, excluding the time in which rvi itself was
   * paused.
   */
  long longestAwakeNs(long untilNs) {
    return Gap.max(gaps(found.beginNs(), untilNs, pauses::awakeNs)).lengthNs();
  }

  Totals totals() {
    long[] waits =
        IntStream.range(0, size)
            .filter(i -> sentNs[i] >= found.beginNs())
            .mapToLong(i -> ackedNs[i] == NEVER ? NEVER : ackedNs[i] - sentNs[i])
            .sorted()
            .toArray();
    long p99 =
        SampleSize.carries(0.99, waits.length)
            ? waits[(int) Math.ceil(0.99 * waits.length) - 1]
            : NEVER;
    return new Totals(
        failed,
        unsent,
        p99 == NEVER
            ? Figure.missing("ms", "too few acknowledged appends")
            : Figure.of(p99 / 1e6, "ms", 1));
  }
}
