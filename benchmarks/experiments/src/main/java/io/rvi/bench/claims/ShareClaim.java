package io.rvi.bench.claims;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.figure.Claims.Claim;
import io.rvi.bench.figure.Claims.Status;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Judges claim C40, that replication does not dominate append latency within one data centre. The
 * measured share of replication is reported, but the verdict is at best inconclusive, for two
 * reasons. First, the claim covers both a low rate and a rate near saturation, whereas a run has
 * only one rate. Second, on a single host, the latency that two more replicas add includes their
 * contention for CPU.
 */
record ShareClaim(Plan plan, Findings findings) {
  private static final String ID = "C40";
  private static final String CLAIM =
      "within one data centre, replication does not dominate append latency";
  private static final List<String> DATA = List.of("derived/figures.csv", "plan.json");

  /** The longest mean round trip that counts as within one data centre. */
  private static final double TRIP_MAX_NS = 1e6;

  private static final double PERCENT = 100;

  Claim judge() {
    double tripNs = Loads.delay(plan.loadSpec()).map(delay -> 2 * delay.meanNs()).orElse(0.0);
    if (tripNs == 0 || tripNs > TRIP_MAX_NS) {
      return Verdicts.notRun(
          ID, CLAIM, "links were not delayed as within one data centre (roundTrip)");
    }
    List<Added> added = added();
    List<Added> seen = added.stream().filter(Added::isSeen).toList();
    // List only the repetitions that were left out of the p50. Short loads are left out of the p99
    // for having too few appends, which is not worth reporting.
    List<String> disturbed =
        added.stream()
            .filter(one -> one.three().metric().equals("p50"))
            .flatMap(one -> one.disturbed().stream())
            .toList();
    String leftOut = disturbed.isEmpty() ? "" : ". Left out: " + String.join("; ", disturbed);
    if (seen.isEmpty()) {
      return Verdicts.notRun(
          ID,
          CLAIM,
          "no backend has undisturbed cells of one and of three replicas, flush none" + leftOut);
    }
    int repetitions = seen.stream().mapToInt(Added::repetitions).min().orElseThrow();
    boolean lingers = plan.cells().stream().anyMatch(cell -> !CellSettings.linger(cell).isZero());
    return new Claim(
        ID,
        CLAIM,
        Status.INCONCLUSIVE,
        lingers
            ? "replication below half of p50, as producers linger"
            : "replication the larger part of p50, as producers do not linger",
        String.join("; ", seen.stream().map(Added::words).toList())
            + String.format(
                Locale.ROOT,
                ". That is at %.0f appends a second alone, not also at 70 %% of full speed, and %s",
                plan.loadSpec().ratePerSecond(),
                CellFilter.isOnHosts(plan)
                    ? "with the delay on top of the hosts' own round trips"
                    : "with the CPU time that more nodes take from this host")
            + leftOut,
        repetitions,
        DATA);
  }

  /** The p50 and p99 of each backend that has cells with both one and three replicas. */
  private List<Added> added() {
    List<Added> added = new ArrayList<>();
    for (Cell three : plan.cells()) {
      if (three.replicas() == 3 && three.flush() == Flush.NONE) {
        plan.cells().stream()
            .filter(cell -> cell.backend().equals(three.backend()))
            .filter(cell -> cell.replicas() == 1 && cell.flush() == three.flush())
            .filter(cell -> cell.recordBytes() == three.recordBytes())
            .findFirst()
            .ifPresent(
                one -> {
                  added.add(
                      new Added(
                          UndisturbedPercentile.of(plan, findings, one, "p50", LoadFinding::p50),
                          UndisturbedPercentile.of(
                              plan, findings, three, "p50", LoadFinding::p50)));
                  added.add(
                      new Added(
                          UndisturbedPercentile.of(plan, findings, one, "p99", LoadFinding::p99),
                          UndisturbedPercentile.of(
                              plan, findings, three, "p99", LoadFinding::p99)));
                });
      }
    }
    return added;
  }

  /** The same percentile, measured with one replica and with three replicas. */
  private record Added(UndisturbedPercentile one, UndisturbedPercentile three) {
    boolean isSeen() {
      return one.isSeen() && three.isSeen();
    }

    List<String> disturbed() {
      List<String> all = new ArrayList<>(one.disturbed());
      all.addAll(three.disturbed());
      return all;
    }

    int repetitions() {
      return Math.min(one.ms().size(), three.ms().size());
    }

    /** Describes replication's share of the latency, with its range over the repetitions. */
    String words() {
      return String.format(
          Locale.ROOT,
          "%s: two more replicas%s added %.2f ms of a %s of %.2f ms, %.0f %% (%.0f to"
              + " %.0f %%)",
          three.cell().name(),
          three.cell().topology().isRemote() ? "" : " on this host",
          three.median() - one.median(),
          three.metric(),
          three.median(),
          PERCENT * (1 - one.median() / three.median()),
          PERCENT * (1 - one.most() / three.least()),
          PERCENT * (1 - one.least() / three.most()));
    }
  }
}
