package io.rvi.bench.experiment.rate;

import io.rvi.bench.bundle.OperationTimes;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.RateClimb;
import io.rvi.bench.finding.RateFinding;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.RateGroups;
import io.rvi.bench.plan.RatePlan;
import io.rvi.bench.stats.SampleSize;
import io.rvi.bench.verify.RawCheck;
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
    for (RateFinding.OfferedRate offered : finding.offeredRates()) {
      String prefix = finding.raw() + RateFinding.OfferedRate.raw(offered.rate()) + ".";
      check.file(prefix + "csv.gz", file -> complaints(file, offered.rate(), offered.load()));
      check.endToEnd(
          finding.raw() + RateFinding.OfferedRate.raw(offered.rate()),
          offered.load(),
          received -> file -> complaints(file, offered.rate(), received));
      check.pauses(prefix, offered.load());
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
