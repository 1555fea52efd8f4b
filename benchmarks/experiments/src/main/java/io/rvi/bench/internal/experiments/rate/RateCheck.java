package io.rvi.bench.internal.experiments.rate;

import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.RateFinding;
import io.rvi.bench.experiment.RatePlan;
import io.rvi.bench.experiment.internal.rate.RateClimb;
import io.rvi.bench.internal.judgements.RawCheck;
import io.rvi.bench.internal.stored.RunFiles;
import io.rvi.bench.internal.stored.plan.RateGroups;
import io.rvi.bench.internal.stored.samples.OperationTimes;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.stats.SampleSize;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Checks the findings at each offered rate against the recorded operations. Also checks the order
 * of the rates against the plan.
 */
record RateCheck(Plan run, RatePlan plan, RawCheck check) {
  private static final String FINDINGS = RunFiles.FINDINGS;

  void verify(RateFinding finding) {
    int before = check.complaints().size();
    for (RateFinding.Rung rung : finding.rungs()) {
      String prefix = finding.raw() + RateFinding.Rung.raw(rung.rate()) + ".";
      check.file(prefix + "csv.gz", file -> complaints(file, rung.rate(), rung.load()));
      check.endToEnd(
          finding.raw() + RateFinding.Rung.raw(rung.rate()),
          rung.load(),
          received -> file -> complaints(file, rung.rate(), received));
      check.pauses(prefix, rung.load());
    }
    // The order of the rates depends on their results, so check the order only if those results
    // passed their checks.
    if (check.complaints().size() == before && !RateClimb.isClimb(finding, plan)) {
      check.complain(finding.raw(), "the rates of " + FINDINGS + " are not those of a climb");
    }
  }

  private List<String> complaints(Path file, int appendRate, LoadFinding load) throws IOException {
    double rate = (double) appendRate / RateGroups.size(run, appendRate);
    OperationTimes times =
        OperationTimes.read(file, plan.uncounted().toNanos(), plan.length().toNanos());
    List<String> ofLoad = check.load(times, load);
    if (!ofLoad.isEmpty()) {
      return ofLoad;
    }
    double achieved = times.ackedWithin() * 1e9 / plan.counted().toNanos();
    double due = Math.min(times.intended() * 1e9 / plan.counted().toNanos(), rate);
    boolean missed =
        load.refusal() != null
            || achieved < LoadResult.SATURATED_BELOW * due
            || times.of(RateColumns.name(Outcome.OVERFLOWED)) > 0;
    if (load.targetPerSecond() != rate
        || load.achievedPerSecond() != achieved
        || load.saturated() != missed) {
      return List.of("the rate achieved by " + FINDINGS + " is not this");
    }
    for (Outcome outcome : Outcome.values()) {
      if (load.counts().of(outcome) != times.of(RateColumns.name(outcome))) {
        return List.of(RateColumns.name(outcome) + " of " + FINDINGS + " are not so many");
      }
    }
    return RawCheck.expect(
        isAt(0.5, load.p50(), times)
            && isAt(0.99, load.p99(), times)
            && isAt(0.999, load.p999(), times),
        "which percentiles " + FINDINGS + " has is not by this");
  }

  /**
   * Whether the percentile has the given quantile, and correctly states whether there were enough
   * operations for that quantile.
   */
  private static boolean isAt(double quantile, Percentile percentile, OperationTimes times) {
    return percentile.quantile() == quantile
        && percentile.carried() == SampleSize.carries(quantile, times.intended());
  }
}
