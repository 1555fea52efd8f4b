package io.rvi.bench.trial;

import io.rvi.api.Flush;
import io.rvi.bench.baseline.BaselineSpec;
import io.rvi.bench.plan.BaselineSpecs;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a baseline to {@link LoadTarget}, so that its load is interleaved with the loads on the
 * clusters of a repetition.
 */
public final class BaselineTarget implements LoadTarget {
  private final SlicedBaseline baseline;
  private final TrialContext trial;
  private final int fork;
  private int set;

  /** Creates a target that runs a baseline on a trial's testbed, in the repetition {@code fork}. */
  public BaselineTarget(SlicedBaseline baseline, TrialContext trial, int fork) {
    this.baseline = baseline;
    this.trial = trial;
    this.fork = fork;
  }

  /**
   * Returns the baselines of these cells, with the same link delay as the cells.
   *
   * @param addsJitter whether an extra baseline runs over links with jitter. It uses the first of
   *     the cells' flush classes in enum order, and the smallest replica count at which waiting for
   *     all followers differs from waiting for a majority.
   */
  public static List<SlicedBaseline> under(
      List<Cell> cells, LoadSpec loadSpec, boolean addsJitter, long seed) {
    List<SlicedBaseline> baselines = new ArrayList<>();
    Flush first = Collections.min(cells.stream().map(Cell::flush).toList());
    int fewest =
        cells.stream()
            .filter(cell -> cell.flush() == first && BaselineSpecs.rules(cell).size() > 1)
            .mapToInt(Cell::replicas)
            .min()
            .orElse(0);
    for (List<BaselineSpec> rules : cells.stream().map(BaselineSpecs::rules).distinct().toList()) {
      baselines.add(new SlicedBaseline(rules, loadSpec, false, seed));
      if (addsJitter && rules.get(0).replicas() == fewest && rules.get(0).flush() == first) {
        baselines.add(new SlicedBaseline(rules, loadSpec, true, seed));
      }
    }
    return baselines;
  }

  @Override
  public String name() {
    return "the baselines";
  }

  @Override
  public Flush flush() {
    return baseline.widest().flush();
  }

  @Override
  public int replicas() {
    return baseline.widest().replicas();
  }

  @Override
  public int recordBytes() {
    return baseline.widest().recordBytes();
  }

  @Override
  public MemoryBudget.Need need() {
    return MemoryBudget.Need.ofBaseline(replicas());
  }

  @Override
  public void start(int number) throws IOException, InterruptedException {
    set = number;
    baseline.start(trial.lab().testbed(), trial.work());
  }

  @Override
  public List<StepWork> latencySlices() {
    return baseline.slices();
  }

  @Override
  public void close() {
    baseline.close();
  }

  @Override
  public void record(FindingsLog found, @Nullable String failure) {
    found.baselines.addAll(baseline.findings(fork, set, failure));
  }
}
