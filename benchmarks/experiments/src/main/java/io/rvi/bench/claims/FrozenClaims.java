package io.rvi.bench.claims;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.experiment.outage.DetectionAnalysis;
import io.rvi.bench.experiment.outage.SweepFinding;
import io.rvi.bench.figure.Claims;
import io.rvi.bench.figure.Claims.Claim;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Replication;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.report.Analysis;
import io.rvi.bench.report.DerivedTables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Judges claims per backend, so that one implementation's trials never count for another.
 *
 * <p>A claim id without a suffix refers to the first backend of each protocol. For this purpose,
 * rvi's backends are ordered before other products. The claims are then judged again with each
 * additional backend in place of the first one. Claims that are affected by that backend's data get
 * ids like {@code C01@kafka}.
 */
public final class FrozenClaims implements Analysis {
  @Override
  public String name() {
    return "claims";
  }

  @Override
  public Map<String, String> files(RunData run) {
    return Map.of(DerivedTables.CLAIMS, RunFiles.write(of(run)));
  }

  /** Returns the verdicts on a run, sorted by claim id. */
  public static Claims of(RunData run) {
    List<Claim> claims = new ArrayList<>(UnjudgedClaims.of(run.plan()));
    claims.addAll(Rules.of(run.plan()).judgesClaimsPerBackend() ? perBackend(run) : pooled(run));
    claims.sort(Comparator.comparing(Claim::id));
    return new Claims(claims);
  }

  private static List<Claim> perBackend(RunData run) {
    List<Cell> cells = CellFilter.cells(run.plan()).filter(Cell::declaresProtocol).toList();
    Map<Replication, String> first = new HashMap<>();
    cells.stream()
        .sorted(Comparator.comparing(cell -> cell.has(Cell.Trait.EXTERNAL)))
        .forEach(cell -> first.putIfAbsent(Replication.of(cell), cell.backend()));
    List<Claim> claims = new ArrayList<>(ofBackends(run, first));
    Set<String> judged = new HashSet<>(first.values());
    for (Cell cell : cells) {
      if (judged.add(cell.backend())) {
        Map<Replication, String> pair = new HashMap<>(first);
        pair.remove(Replication.of(cell));
        List<Claim> without = ofBackends(run, pair);
        pair.put(Replication.of(cell), cell.backend());
        ofBackends(run, pair).stream()
            .filter(claim -> claim.status() != Claims.Status.NOT_RUN && !without.contains(claim))
            .forEach(claim -> claims.add(renamed(claim, claim.id() + "@" + cell.backend())));
      }
    }
    return claims;
  }

  private static List<Claim> ofBackends(RunData run, Map<Replication, String> backends) {
    Plan plan = CellFilter.plan(run.plan(), cell -> backends.containsValue(cell.backend()));
    return pooled(run.part(plan, CellFilter.findings(run.findings(), plan)));
  }

  /**
   * Judges all claims on the run's combined data. The run must have at most one backend per
   * protocol, unless it was recorded under an older version of the analysis rules, which does not
   * judge claims per backend.
   */
  private static List<Claim> pooled(RunData run) {
    Plan plan = run.plan();
    Findings found = run.findings();
    List<Claim> claims = onLatency(plan, found);
    claims.addAll(new ToleranceClaims(plan, found).judge());
    claims.addAll(new OutageClaims(run).judge());
    claims.addAll(new OldLeaderClaims(plan, found).judge());
    claims.addAll(new SlowClaims(plan, found).judge());
    claims.addAll(new DurabilityClaims(plan, found).judge());
    claims.add(LagLimitClaim.judge(plan, run.stored(DetectionAnalysis.NAME, SweepFinding.class)));
    return claims;
  }

  private static List<Claim> onLatency(Plan plan, Findings found) {
    List<Claim> claims = new ArrayList<>(new LinkClaims(plan, found).judge());
    claims.add(new ThroughputClaim(plan, found).judge());
    claims.add(new ShareClaim(plan, found).judge());
    if (!Layouts.isSingle(plan.loadSpec())) {
      claims.replaceAll(
          claim -> Verdicts.notRun(claim.id(), claim.claim(), "it " + Layouts.SINGLE_ONLY));
    }
    return claims;
  }

  private static Claim renamed(Claim c, String id) {
    return new Claim(
        id,
        c.claim(),
        c.status(),
        c.expected(),
        c.seen(),
        c.trials(),
        c.data(),
        c.direction(),
        c.size());
  }
}
