package io.rvi.bench.trial;

import io.rvi.bench.bundle.IntervalTimes;
import io.rvi.bench.bundle.Timeline;
import io.rvi.bench.bundle.Timeline.Events;
import io.rvi.bench.bundle.Timeline.Latency;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.DoubleToLongFunction;
import java.util.function.IntPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Sorts a load's events and latencies into equal intervals of its measured time. Thread-safe. */
final class TimelineRecorder {
  /** How often events are sampled. */
  public static final long PERIOD_NS = 1_000_000_000L;

  private final Cell cell;
  private final LoadSpec loadSpec;
  private final int group;
  private final long intervalNs;
  private final List<Events> events;

  /**
   * Prepares a timeline.
   *
   * @param group the number of appends that the load spec counts as one operation
   */
  TimelineRecorder(Cell cell, LoadSpec loadSpec, int group, int intervals) {
    this.cell = cell;
    this.loadSpec = loadSpec;
    this.group = group;
    this.intervalNs = loadSpec.measured().toNanos() / intervals;
    this.events = new ArrayList<>(Collections.nCopies(intervals, Events.NONE));
  }

  /**
   * Adds the events of a period of a round. Its times are counted from the start of the round's
   * measured part, and whatever lies outside that part counts towards its nearest end.
   */
  public synchronized void add(int round, long fromNs, long untilNs, Events seen) {
    long roundNs = loadSpec.measured().toNanos() / Loads.rounds(loadSpec);
    long middleNs = (Math.max(0, fromNs) + Math.min(roundNs, untilNs)) / 2;
    int at = interval(round * roundNs + Math.max(0, Math.min(roundNs - 1, middleNs)));
    events.set(at, events.get(at).plus(seen));
  }

  private int interval(long measuredNs) {
    return (int) Math.min(events.size() - 1, measuredNs / intervalNs);
  }

  /**
   * Returns the timeline of a long load, whose intervals must be those of this recorder.
   *
   * @param refused the number of refused appends in each interval, which are left out
   */
  public Timeline of(IntervalTimes times, List<Long> refused, Duration deadline) {
    List<IntervalTimes> parts = times.parts(1);
    return with(
        IntStream.range(0, parts.size())
            .mapToObj(
                i ->
                    latency(
                        parts.get(i).intended() - refused.get(i),
                        parts.get(i).committed(),
                        parts.get(i)::committedNs,
                        deadline))
            .toList());
  }

  /**
   * Returns the timeline of a load that has a time for each operation, without those that were
   * refused.
   */
  public Timeline of(LoadResult load, IntPredicate wasRefused) {
    OperationLog log = load.operations();
    long leadInNs = load.plan().warmUp().toNanos();
    List<Latency> latencies = new ArrayList<>();
    for (int i = log.size() - (int) load.intended(); i < log.size(); ) {
      LongStream.Builder committed = LongStream.builder();
      int operations = 0;
      for (; i < log.size() && interval(log.intendedNs(i) - leadInNs) <= latencies.size(); i++) {
        if (!wasRefused.test(i)) {
          operations++;
        }
        if (log.outcome(i) == Outcome.COMMITTED) {
          committed.add(log.responseNs(i));
        }
      }
      long[] sortedNs = committed.build().sorted().toArray();
      latencies.add(
          latency(
              operations,
              sortedNs.length,
              rank -> sortedNs[(int) rank - 1],
              load.plan().deadline()));
    }
    return with(latencies);
  }

  private static Latency latency(
      long operations, long committed, LongUnaryOperator committedAtRank, Duration deadline) {
    DoubleToLongFunction quantile =
        share -> {
          long rank = (long) Math.ceil(share * operations);
          return rank > committed ? deadline.toNanos() : committedAtRank.applyAsLong(rank);
        };
    return operations == 0
        ? new Latency(0, 0, 0, 0, 0)
        : new Latency(
            operations,
            operations - committed,
            quantile.applyAsLong(0.5),
            quantile.applyAsLong(0.99),
            quantile.applyAsLong(1));
  }

  private synchronized Timeline with(List<Latency> latencies) {
    return new Timeline(
        Timeline.VERSION,
        cell.name(),
        cell.backend(),
        loadSpec.ratePerSecond() * group,
        Loads.delay(loadSpec, cell).isPresent() ? loadSpec.linkDelay() : null,
        Loads.rounds(loadSpec),
        intervalNs,
        IntStream.range(0, latencies.size())
            .mapToObj(i -> new Timeline.Point(latencies.get(i), events.get(i)))
            .toList());
  }
}
