package io.rvi.bench.experiment.jmh;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.finding.BaselineFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.verify.RawCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** What one fork of a paired benchmark left in the bundle. */
record StoredFork(Plan plan, Findings findings) {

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
      forks.add(new StoredFork(plan.get(), findings.get()));
    }
    return forks;
  }

  Stream<LoadFinding> loads(String cell) {
    return findings.loads(cell).stream();
  }

  Stream<BaselineFinding> baselines(Cell cell) {
    return findings.baselinesOf(cell, plan.loadSpec()).stream();
  }
}
