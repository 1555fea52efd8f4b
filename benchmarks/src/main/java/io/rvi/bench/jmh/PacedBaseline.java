package io.rvi.bench.jmh;

import io.rvi.bench.finding.BaselineAtRate;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Workload;
import io.rvi.bench.trial.Baselines;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the baseline at the rate of an open loop, before and after that loop. */
final class PacedBaseline implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PacedBaseline.class);
  private static final double P50 = 0.5;
  private static final double P99 = 0.99;

  private final ClusterParams params;
  private final LoadSpec loadSpec;
  private final Duration length;

  /** Creates and removes the baseline's directory. */
  private final Lab lab;

  private Optional<LoadResult> before = Optional.empty();

  /** Prepares a baseline. With a length of zero, nothing is measured. */
  PacedBaseline(ClusterParams params, LoadSpec loadSpec, Duration length) throws StartException {
    this.params = params;
    this.loadSpec = loadSpec;
    this.length = length;
    lab = params.openLab();
  }

  void measureBefore() throws InterruptedException {
    before = measure();
  }

  /** Measures the baseline again, and reports it beside the load if both measurements succeeded. */
  void measureAfter(LoadFinding load) throws InterruptedException {
    if (before.isPresent()) {
      measure().ifPresent(after -> report(new BaselineAtRate(before.orElseThrow(), after), load));
    }
  }

  /** Returns empty if the baseline is disabled, does not apply, or fails with an I/O error. */
  private Optional<LoadResult> measure() throws InterruptedException {
    if (length.isZero()
        || Loads.delay(loadSpec).isPresent()
        || loadSpec.ratePerSecond() > Loads.RECORDED_RATE_MAX
        || !Loads.workload(loadSpec).equals(Workload.APPENDS)) {
      return Optional.empty();
    }
    Cell cell = params.cell();
    try {
      return Optional.of(
          new Baselines(params.testbed(), params.base())
              .paced(cell, loadSpec.ratePerSecond(), length));
    } catch (IOException e) {
      LOG.warn("the baseline of {} could not be measured: {}", cell.name(), e.getMessage());
      return Optional.empty();
    }
  }

  private static void report(BaselineAtRate baseline, LoadFinding load) {
    if (baseline.carries(P50)) {
      TrialFigures.report("floor.p50", baseline.ns(P50) / 1e6, "ms");
    }
    if (baseline.carries(P99)) {
      TrialFigures.report("floor.p99", baseline.ns(P99) / 1e6, "ms");
      if (load.p99().carried()) {
        TrialFigures.report("p99.ratio", load.p99().valueNs() / baseline.ns(P99), "x");
      }
    }
  }

  @Override
  public void close() {
    lab.close();
  }
}
