package io.rvi.bench.claims;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.figure.Claims.Claim;
import io.rvi.bench.figure.Claims.Status;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Replication;
import java.util.ArrayList;
import java.util.List;

/**
 * Judges claim C28: at equal replica counts both protocols reach the same throughput, because their
 * leaders handle the same number of messages. At saturation the bottleneck is the host's shared
 * CPUs (or, on separate hosts, possibly the single client) rather than the leader. The ratios are
 * therefore reported, but the verdict is at best inconclusive.
 */
record ThroughputClaim(Plan plan, Findings findings) {
  private static final String ID = "C28";
  private static final String CLAIM =
      "at equal replica counts, both protocols reach about the same throughput";

  Claim judge() {
    List<String> seen = new ArrayList<>();
    int trials = 0;
    int[] counts = plan.cells().stream().mapToInt(Cell::replicas).distinct().sorted().toArray();
    for (int replicas : counts) {
      Figure set = fullSpeed(Replication.IN_SYNC_SET, replicas);
      Figure majority = fullSpeed(Replication.MAJORITY, replicas);
      Double ofSet = set.value();
      Double ofMajority = majority.value();
      if (replicas > 1 && ofSet != null && ofMajority != null) {
        int repetitions = Math.min(set.forks(), majority.forks());
        trials += repetitions;
        String ratio = Figure.of(ofSet / ofMajority, "x", repetitions).text();
        seen.add(
            "n="
                + replicas
                + ": in-sync set "
                + set.text()
                + ", majority "
                + majority.text()
                + ", "
                + ratio);
      }
    }
    return seen.isEmpty()
        ? Verdicts.notRun(
            ID,
            CLAIM,
            "no cells of equal replica count, flush none, of each protocol at full speed"
                + " (experiment=latency with saturation)")
        : new Claim(
            ID,
            CLAIM,
            Status.INCONCLUSIVE,
            "the same ratio at every count as at two replicas, where both protocols do the same",
            String.join("; ", seen)
                + (CellFilter.isOnHosts(plan)
                    ? ". One client offers all the load, and may be what is full"
                    : ". All nodes share this host's processors, which are what is full"),
            trials,
            List.of("derived/figures.csv"));
  }

  private Figure fullSpeed(Replication protocol, int replicas) {
    List<LoadFinding> loads =
        plan.cells().stream()
            .filter(cell -> Replication.of(cell) == protocol && cell.replicas() == replicas)
            .filter(cell -> cell.flush() == Flush.NONE)
            .limit(1)
            .flatMap(cell -> CellFilter.found(findings, cell, CellFinding::load).stream())
            .filter(load -> load.throughputPerSecond() > 0)
            .toList();
    return new LoadFigures(plan).throughput(loads);
  }
}
