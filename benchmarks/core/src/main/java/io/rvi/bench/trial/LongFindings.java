package io.rvi.bench.trial;

import io.rvi.bench.bundle.IntervalTimes;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.Slices;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.load.ShortRounds;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.stats.SampleSize;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the findings of a long load from its interval log.
 *
 * <p>A long load misses its rate only if too little was committed in all. An append that could not
 * be sent counts as failed, so that a single stall does not void hours of measurement.
 */
record LongFindings(
    LoadSpec loadSpec,
    Duration deadline,
    LoadFindings.@Nullable Slicing slicing,
    int intervalsPerRound) {

  /** Returns the finding of a complete load, given the rate that each round achieved. */
  LoadFinding of(IntervalTimes times, double[] achievedPerSecond, LoadFindings.Beside beside) {
    double judged =
        ShortRounds.meanRate(
            achievedPerSecond, loadSpec.measured().dividedBy(Loads.rounds(loadSpec)));
    return of(
        times, Arrays.stream(achievedPerSecond).average().orElseThrow(), judged, beside, null);
  }

  /** Returns the finding of the consumers' times. */
  LoadFinding of(IntervalTimes receipts) {
    return of(receipts, LoadFindings.Beside.NOTHING, null);
  }

  /** Returns a finding whose rate counts the committed operations, whenever they ended. */
  LoadFinding of(
      IntervalTimes times, LoadFindings.Beside beside, LoadFinding.@Nullable Audit audit) {
    double achieved = times.committed() / seconds(times);
    return of(times, achieved, achieved, beside, audit);
  }

  private LoadFinding of(
      IntervalTimes times,
      double achieved,
      double judged,
      LoadFindings.Beside beside,
      LoadFinding.@Nullable Audit audit) {
    List<Percentile> all = Stream.of(0.5, 0.99, 0.999).map(at -> percentile(times, at)).toList();
    double due = Math.min(loadSpec.ratePerSecond(), times.intended() / seconds(times));
    IntervalTimes.Interval whole = times.whole();
    return LoadFinding.builder(all.get(0), all.get(1), all.get(2))
        .targetPerSecond(loadSpec.ratePerSecond())
        .achievedPerSecond(achieved)
        .serviceP50Ns(
            (whole.service().getTotalCount() > 0 ? whole.service() : whole.response())
                .getValueAtPercentile(50))
        .latenessP99Ns(times.latenessNs(0.99))
        .counts(times.counts())
        .saturated(judged < LoadResult.SATURATED_BELOW * due)
        .senderLate(all.stream().anyMatch(Percentile::senderLate))
        .unsteady(!times.isSteady())
        .conditions(beside.conditions())
        .endToEnd(beside.endToEnd())
        .audit(audit)
        .slices(
            slicing == null
                ? null
                : new Slices(
                    slicing.set(),
                    times.parts(intervalsPerRound).stream().map(IntervalTimes::slice).toList(),
                    beside.cpu()))
        .build();
  }

  private static double seconds(IntervalTimes times) {
    return Math.max(1, times.whole().lengthMs()) / 1e3;
  }

  private Percentile percentile(IntervalTimes times, double quantile) {
    boolean isCarried = SampleSize.carries(quantile, times.intended());
    return times.isAmongFailed(quantile)
        ? new Percentile(quantile, deadline.toNanos(), true, isCarried, times.intended())
        : new Percentile(
            quantile,
            times.valueNs(quantile),
            false,
            isCarried,
            times.intended(),
            times.serviceNs(quantile));
  }
}
