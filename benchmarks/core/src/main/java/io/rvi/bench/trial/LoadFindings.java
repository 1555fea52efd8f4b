package io.rvi.bench.trial;

import io.rvi.bench.finding.LoadConditions;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.finding.Slices;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.OperationsFile;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.Rounds;
import io.rvi.bench.load.SlowestTimes;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Builds the parts of a load's finding that can be computed from its rounds, without the cluster.
 */
public final class LoadFindings {
  private LoadFindings() {}

  /**
   * Describes how a load is stored as slices, which are short measurement periods. {@code set}
   * identifies the set of loads that are interleaved with this one, and {@code perRound} is the
   * number of slices per round.
   */
  record Slicing(int set, int perRound) {}

  /**
   * What a finding holds beside its own operations. Each part is null if it was not measured.
   *
   * @param endToEnd the same appends, timed until a consumer received them
   */
  record Beside(
      @Nullable LoadConditions conditions,
      Slices.@Nullable Cpu cpu,
      @Nullable LoadFinding endToEnd) {
    static final Beside NOTHING = onlyConsumers(null);

    static Beside onlyConsumers(@Nullable LoadFinding endToEnd) {
      return new Beside(null, null, endToEnd);
    }
  }

  /** Returns the load's slices, or null if the load is not sliced. */
  static @Nullable Slices slices(@Nullable Slicing how, Rounds rounds, Slices.@Nullable Cpu cpu) {
    return how == null
        ? null
        : new Slices(
            how.set(),
            rounds.results().stream()
                .flatMap(round -> SliceMarks.parts(round, how.perRound()).stream())
                .toList(),
            cpu);
  }

  /**
   * Returns the load's highest latencies, which are pooled across repetitions to compute a p99.
   * Returns null if the load alone has enough operations for a p99.
   */
  static @Nullable SlowestTimes slowest(LoadResult load) {
    return load.percentile(0.99).carried() ? null : load.slowest().stored();
  }

  /**
   * Builds the finding of appends that were timed until a consumer received them, and writes the
   * operations to a file.
   */
  static LoadFinding endToEnd(
      Rounds all, OpenLoopPlan whole, @Nullable Slicing slicing, boolean keepsSlowest, Path file)
      throws IOException {
    return of(all, written(all, whole, file), slicing, keepsSlowest, Beside.NOTHING);
  }

  /**
   * Builds the finding of a load that was interleaved with others and ran on nodes that rvi cannot
   * monitor. Also writes the load's operations to a file.
   */
  public static LoadFinding paired(Rounds all, OpenLoopPlan whole, Path file) throws IOException {
    return of(all, written(all, whole, file), new Slicing(0, 1), true, Beside.NOTHING);
  }

  private static LoadResult written(Rounds all, OpenLoopPlan whole, Path file) throws IOException {
    LoadResult load = all.joined(whole);
    OperationsFile.write(load.operations(), file);
    return load;
  }

  /** Builds the finding of some rounds, which {@code load} joins. */
  static LoadFinding of(Rounds all, LoadResult load, OpenLoad.Storage storage, Beside beside) {
    return of(all, load, storage.slicing(), storage.keepsSlowest(), beside);
  }

  private static LoadFinding of(
      Rounds all, LoadResult load, @Nullable Slicing slicing, boolean keepsSlowest, Beside beside) {
    return LoadFinding.builder(load.percentile(0.5), load.percentile(0.99), load.percentile(0.999))
        .targetPerSecond(load.plan().arrivals().ratePerSecond())
        .achievedPerSecond(all.achievedPerSecond())
        .serviceP50Ns(load.service(Outcome.COMMITTED).getValueAtPercentile(50))
        .latenessP99Ns(load.latenessNs(0.99))
        .counts(load.counts())
        .saturated(all.saturated())
        .senderLate(load.senderLate())
        .unsteady(!load.steady())
        .conditions(beside.conditions())
        .endToEnd(beside.endToEnd())
        .slowest(keepsSlowest ? slowest(load) : null)
        .slices(slices(slicing, all, beside.cpu()))
        .build();
  }
}
