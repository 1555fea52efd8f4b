package io.rvi.bench.experiment.jmh;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.OperationTimes;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.FigureContext.Role;
import io.rvi.bench.finding.BaselineFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.Slices;
import io.rvi.bench.finding.Slices.Slice;
import io.rvi.bench.load.SlowestTimes;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.verify.RawCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** What one fork of a paired benchmark left in the bundle. */
record StoredFork(String directory, Plan plan, Findings findings) {

  /**
   * Returns every fork of an entry, provided that each stored exactly one trial. Otherwise returns
   * an empty list, because the stored trials would include warm-ups or failures, or would not be
   * independent.
   */
  static List<StoredFork> all(RunData run, JmhEntry entry) {
    Combination combination = entry.combination();
    String parent = "jmh/" + Combination.directory(combination.benchmark(), combination.params());
    if (!combination.isPaired()
        || entry.trials() != entry.forks()
        || run.hasDirectory(RawCheck.directory(parent, entry.forks()))) {
      return List.of();
    }
    List<StoredFork> forks = new ArrayList<>();
    for (int i = 0; i < entry.forks(); i++) {
      String directory = RawCheck.directory(parent, i);
      Optional<Plan> plan =
          run.read(directory + TrialScores.PLAN, JsonNode.class)
              .map(json -> RunFiles.plan(json.toString()));
      Optional<Findings> findings = run.read(directory + TrialScores.FINDINGS, Findings.class);
      if (plan.isEmpty() || findings.isEmpty()) {
        return List.of();
      }
      forks.add(new StoredFork(directory, plan.get(), findings.get()));
    }
    return forks;
  }

  Stream<LoadFinding> loads(String cell) {
    return findings.loads(cell).stream();
  }

  /** The turns of a design or of its baseline; empty if it has none. */
  List<Slice> turns(Cell cell, Role role) {
    return role == Role.BASELINE
        ? first(baselines(cell).flatMap(one -> Stream.ofNullable(one.slices())))
        : turns(cell.name());
  }

  /**
   * Returns the slowest times of a design, up to {@code most}, or the stored ones of its baseline.
   * A long load has none, and neither has a baseline that was long enough for its own p99.
   */
  Optional<SlowestTimes> slowest(RunData run, Cell cell, Role role, long most) {
    if (role == Role.BASELINE) {
      return baselines(cell).flatMap(one -> Stream.ofNullable(one.slowest())).findFirst();
    }
    String file = directory + cell.name() + "/latency.csv.gz";
    if (!run.has(file)) {
      return Optional.empty();
    }
    try {
      long warmUpNs =
          Loads.extendedTo(plan.loadSpec(), turns(cell.name()).size()).warmUp().toNanos();
      return Optional.of(OperationTimes.read(run.path(file), warmUpNs).slowest().first(most));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  List<Slice> turns(String cell) {
    return first(loads(cell).flatMap(one -> Stream.ofNullable(one.slices())));
  }

  private static List<Slice> first(Stream<Slices> loads) {
    return loads.findFirst().map(Slices::each).orElse(List.of());
  }

  Stream<BaselineFinding> baselines(Cell cell) {
    return findings.baselinesOf(cell, plan.loadSpec()).stream();
  }
}
