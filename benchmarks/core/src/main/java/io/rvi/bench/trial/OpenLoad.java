package io.rvi.bench.trial;

import io.rvi.api.LogException;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.Slices;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.load.Operation;
import io.rvi.bench.load.WarmUpLoad;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.LoadSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** The open loop of a {@link LoadTrial}, which is measured in rounds. */
sealed interface OpenLoad permits RecordedLoad, LongLoad {
  /**
   * How long before the measured phase the {@code LoadWatch} starts. It takes milliseconds to read
   * every thread's CPU time, and that delay must not affect the p99.
   */
  long WATCH_AHEAD_NS = 50_000_000;

  /** What a load runs on, and what it sends. */
  record Setup(
      Cluster cluster,
      TopicClients clients,
      Cell cell,
      LoadSpec loadSpec,
      long seed,
      Operation operation) {
    Duration deadline() {
      return CellSettings.deadline(cell);
    }
  }

  /**
   * Where and how a load is stored.
   *
   * @param name the base name of the load's files
   * @param slicing null if the finding has no slices
   * @param keepsSlowest whether a load that is too short for a p99 stores its slowest times
   */
  record Storage(
      LoadWatch.Place files,
      String name,
      LoadFindings.@Nullable Slicing slicing,
      boolean keepsSlowest) {}

  /** Records the load's conditions. */
  LoadWatch watch();

  /** The same load, for a warm-up. */
  WarmUpLoad warmUp();

  /** Runs and audits the load for a time outside its rounds, and returns its response times. */
  Histogram sample(Duration length) throws InterruptedException;

  /** Runs the next round. */
  void round() throws TrialException, IOException, InterruptedException;

  /** Summarizes each round so far. A load that keeps no single times has none. */
  default List<Slices.Slice> turns() {
    return List.of();
  }

  /** The number of operations sent in all rounds, including repeated ones. */
  long sent();

  /** Whether the outcome of every operation is final. */
  boolean hasEnded();

  /** The error of the first failed operation, if any. */
  Optional<Throwable> firstError();

  /** The backend's error that stopped the load, if any. No round may follow it. */
  Optional<LogException> refusal();

  /** Reads back the records that have not been checked. Call it once, after the last round. */
  LoadFinding.Audit readBack() throws InterruptedException;

  /**
   * Writes the raw files of what has been measured, and returns its latencies, or empty if nothing
   * has. Any thread may call this during a round.
   */
  Optional<LoadFinding> store(Storage storage) throws IOException;

  /** Like {@link #store}, after the last round. The finding also has the load's conditions. */
  LoadFinding finish(Storage storage, LoadWatch.Place pauseLogs) throws IOException;
}
