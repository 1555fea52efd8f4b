package io.rvi.bench.claims;

import io.rvi.bench.analysis.TrialMeans;
import io.rvi.bench.experiment.outage.DetectionAnalysis;
import io.rvi.bench.experiment.outage.SweepFinding;
import io.rvi.bench.experiment.outage.SweepFinding.Pause;
import io.rvi.bench.experiment.outage.SweepRow;
import io.rvi.bench.figure.Claims.Claim;
import io.rvi.bench.figure.Claims.Status;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.spi.ReplicationProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Judges claim C39 by comparing the follower kills and pauses of each ISR cell at its shortest and
 * longest lag limit. The data comes from a sweep of the failure detection time, which normally also
 * sets the lag limit.
 */
public final class LagLimitClaim {
  private static final String ID = "C39";
  private static final String CLAIM =
      "a shorter lag limit shortens stalls but makes ISR membership flap";

  private LagLimitClaim() {}

  /** Judges the claim on the cells whose followers are evicted by a lag limit. */
  public static Claim judge(Plan plan, List<SweepFinding> findings) {
    List<String> cells =
        plan.extras().stream()
            .map(Plan.Extra::cell)
            .filter(cell -> cell.declaration().protocol() == ReplicationProtocol.IN_SYNC_SET)
            // Skip backends with separate controller nodes, such as Kafka. For them, the sweep also
            // changes the session timeout after which a follower is removed.
            .filter(cell -> !cell.has(Cell.Trait.CONTROLLERS))
            .map(Cell::name)
            .distinct()
            .toList();
    List<Status> parts = new ArrayList<>();
    List<String> seen = new ArrayList<>();
    int trials = 0;
    for (String cell : cells) {
      List<SweepFinding> own = findings.stream().filter(one -> one.cell().equals(cell)).toList();
      List<SweepRow> rows =
          SweepRow.of(own, TrialMeans.of(plan)).stream()
              .filter(row -> row.role() == SweepFinding.Role.FOLLOWER && row.kills() > 0)
              .toList();
      // An explicitly set lag limit does not vary with the sweep, so there may be nothing to
      // compare.
      if (rows.stream().map(row -> row.crashes().timer().value()).distinct().count() > 1) {
        SweepRow shortest = rows.get(0);
        SweepRow longest = rows.get(rows.size() - 1);
        parts.add(isBelow(shortest.outage(), longest.outage()));
        parts.add(isBelow(longest.share(Pause::eviction), shortest.share(Pause::eviction)));
        for (SweepRow row : List.of(shortest, longest)) {
          seen.add(words(row));
          trials += row.kills() + row.pauses().size();
        }
      }
    }
    if (parts.isEmpty()) {
      return Verdicts.notRun(
          ID,
          CLAIM,
          "needs experiment=detection with two lag limits or more"
              + (plan.extras().stream().anyMatch(extra -> extra.cell().has(Cell.Trait.CONTROLLERS))
                  ? ", on a backend without controllers"
                  : ""));
    }
    return new Claim(
        ID,
        CLAIM,
        Verdicts.ofAll(parts),
        "at the shortest lag limit, a killed follower stalls writes for less time and a paused one"
            + " is evicted more often than at the longest; the 95 % intervals do not overlap",
        String.join("; ", seen),
        trials,
        List.of("derived/" + DetectionAnalysis.LEVELS, "derived/" + DetectionAnalysis.PAUSES));
  }

  private static Status isBelow(Figure a, Figure b) {
    if (a.low() == null || a.high() == null || b.low() == null || b.high() == null) {
      return Status.INCONCLUSIVE;
    }
    return a.high() < b.low()
        ? Status.CONFIRMED
        : a.low() > b.high() ? Status.REFUTED : Status.INCONCLUSIVE;
  }

  private static String words(SweepRow row) {
    return String.format(
        Locale.ROOT,
        "%s, lag limit %s: mean stall %s after %d kills, evicted in %d of %d pauses",
        row.cell(),
        row.crashes().timer().text(),
        row.outage().text(),
        row.kills(),
        row.count(Pause::eviction),
        row.pauses().size());
  }
}
