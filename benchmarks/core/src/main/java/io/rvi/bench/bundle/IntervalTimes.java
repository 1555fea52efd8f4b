package io.rvi.bench.bundle;

import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.finding.Slices;
import io.rvi.bench.load.LoadInterval;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.load.SlowestTimes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;
import org.HdrHistogram.HistogramLogReader;
import org.jspecify.annotations.Nullable;

/**
 * The times of a long load, read from its HdrHistogram interval log. Each time is the upper end of
 * its bucket, and so at most 1% too long.
 */
public final class IntervalTimes implements LoadTimes {
  /** The extension of an interval log. */
  public static final String EXTENSION = ".hlog";

  /**
   * Slowest times serve to pool a percentile above which each repetition has under 30 operations,
   * and a run has at most 100 repetitions of a load.
   */
  private static final int SLOWEST_MAX = 3_000;

  private final List<Interval> intervals;
  private final Interval all;

  /**
   * The operations that were due in one interval.
   *
   * @param lengthMs the interval's length
   * @param response the times of the committed operations
   * @param service the same without the sender's lateness; empty for a consumer's times
   * @param failed the other operations by outcome
   */
  public record Interval(
      long lengthMs,
      Histogram response,
      Histogram service,
      Histogram lateness,
      Map<Outcome, Long> failed) {
    private static Interval empty(long lengthMs) {
      return new Interval(
          lengthMs,
          LoadInterval.histogram(),
          LoadInterval.histogram(),
          LoadInterval.histogram(),
          new EnumMap<>(Outcome.class));
    }
  }

  private IntervalTimes(List<Interval> intervals) {
    this.intervals = List.copyOf(intervals);
    this.all = Interval.empty(intervals.stream().mapToLong(Interval::lengthMs).sum());
    for (Interval one : intervals) {
      all.response().add(one.response());
      all.service().add(one.service());
      all.lateness().add(one.lateness());
      one.failed().forEach((outcome, count) -> all.failed().merge(outcome, count, Long::sum));
    }
  }

  /** Reads the times until the appends were acknowledged. */
  public static IntervalTimes appends(Path file) throws IOException {
    return read(file, "write");
  }

  /** Reads the times until a consumer received the records. */
  public static IntervalTimes receipts(Path file) throws IOException {
    return read(file, "read");
  }

  private static IntervalTimes read(Path file, String prefix) throws IOException {
    List<Interval> intervals = new ArrayList<>();
    try (InputStream in = Files.newInputStream(file);
        HistogramLogReader reader = new HistogramLogReader(in)) {
      while (reader.nextIntervalHistogram() instanceof Histogram times) {
        String tag = String.valueOf(times.getTag());
        if (tag.equals("write.lateness")) {
          intervals.add(Interval.empty(times.getEndTimeStamp() - times.getStartTimeStamp()));
          intervals.get(intervals.size() - 1).lateness().add(times);
        } else if (tag.startsWith(prefix + ".")) {
          add(intervals.get(intervals.size() - 1), tag.substring(prefix.length() + 1), times);
        }
      }
    } catch (RuntimeException e) {
      throw new IOException("is not an interval log of a long load: " + e.getMessage(), e);
    }
    return new IntervalTimes(intervals);
  }

  private static void add(Interval to, String kind, Histogram times) {
    switch (kind) {
      case "response" -> to.response().add(times);
      case "service" -> to.service().add(times);
      default ->
          to.failed()
              .put(
                  Outcome.valueOf(kind.replace("response.", "").toUpperCase(Locale.ROOT)),
                  times.getTotalCount());
    }
  }

  /** Divides the load into parts of {@code size} intervals. The last part may have fewer. */
  public List<IntervalTimes> parts(int size) {
    return IntStream.iterate(0, from -> from < intervals.size(), from -> from + size)
        .mapToObj(from -> part(from, Math.min(intervals.size(), from + size)))
        .toList();
  }

  private IntervalTimes part(int from, int until) {
    return new IntervalTimes(intervals.subList(from, until));
  }

  /** All intervals as one. */
  public Interval whole() {
    return all;
  }

  /** The operations by outcome. */
  public OutcomeCounts counts() {
    Map<Outcome, Long> counts = new EnumMap<>(all.failed());
    counts.put(Outcome.COMMITTED, committed());
    return new OutcomeCounts(counts);
  }

  @Override
  public long intended() {
    return all.lateness().getTotalCount();
  }

  @Override
  public long committed() {
    return all.response().getTotalCount();
  }

  @Override
  public long valueNs(double quantile) {
    return committedNs(rank(quantile));
  }

  /** The response time at a rank among the committed operations, from 1 for the fastest. */
  public long committedNs(long rank) {
    return atRank(all.response(), rank);
  }

  @Override
  public @Nullable Long serviceNs(double quantile) {
    return rank(quantile) > all.service().getTotalCount()
        ? null
        : (Long) atRank(all.service(), rank(quantile));
  }

  @Override
  public long latenessNs(double quantile) {
    return intended() == 0 ? 0 : atRank(all.lateness(), rank(quantile));
  }

  /** Returns the value at a rank from 1, or {@link Long#MAX_VALUE} for a rank beyond the last. */
  private static long atRank(Histogram times, long rank) {
    for (HistogramIterationValue value : times.recordedValues()) {
      if (value.getTotalCountToThisValue() >= rank) {
        return value.getValueIteratedTo();
      }
    }
    return Long.MAX_VALUE;
  }

  @Override
  public SlowestTimes slowest() {
    return new SlowestTimes(
        intended(), intended() - committed(), longest(all.response()), longest(all.service()));
  }

  private static List<Long> longest(Histogram times) {
    List<Long> longest = new ArrayList<>();
    long skipped = Math.max(0, times.getTotalCount() - SLOWEST_MAX);
    for (HistogramIterationValue value : times.recordedValues()) {
      while (skipped + longest.size() < value.getTotalCountToThisValue()) {
        longest.add(0, value.getValueIteratedTo());
      }
    }
    return longest;
  }

  @Override
  public boolean isSteady() {
    int count = intervals.size();
    return count >= 3
        && LoadResult.isSteady(
            IntStream.range(0, 3)
                .mapToLong(i -> part(count * i / 3, count * (i + 1) / 3).valueNs(0.5))
                .toArray());
  }

  /** Summarizes these operations as one slice. */
  public Slices.Slice slice() {
    return SliceMarks.slice(intended(), rank -> atRank(all.response(), rank));
  }

  @Override
  public boolean matches(Slices slices) {
    int until = 0;
    for (Slices.Slice stored : slices.each()) {
      int from = until;
      for (long count = 0; count < stored.operations() && until < intervals.size(); until++) {
        count += intervals.get(until).lateness().getTotalCount();
      }
      if (!part(from, until).slice().equals(stored)) {
        return false;
      }
    }
    return part(until, intervals.size()).intended() == 0;
  }
}
