package io.rvi.bench.claims;

import io.rvi.bench.figure.Claims.Claim;
import io.rvi.bench.figure.Claims.Status;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.OutagePlan;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Replication;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Judges claims C13 and C14, which are about what a deposed leader acknowledges. The checker judges
 * all of a cluster's appends together, so a lost record is attributed to an event type only if no
 * other type of fault was injected into that cluster.
 */
record OldLeaderClaims(Plan plan, Findings findings) {
  private static final List<String> DATA =
      List.of("derived/outage-trials.csv", "raw/findings.json");

  List<Claim> judge() {
    return List.of(paused(), cutOff());
  }

  /**
   * A cluster that had trials of the event type that is being judged.
   *
   * @param trials the number of those trials
   * @param hasOthers whether other types of fault were injected too
   * @param audit the verdict on all of the cluster's appends
   */
  private record Affected(Replication protocol, int trials, boolean hasOthers, AckAudit audit) {
    /** Lost records that only this event type can explain. */
    long lost() {
      return hasOthers ? 0 : audit.lost();
    }

    /** Records that could not be read, or whose loss another event type may have caused. */
    long open() {
      return audit.unavailable() + audit.lost() - lost();
    }
  }

  private List<Cell> cells() {
    OutagePlan outages = plan.outages();
    return outages == null
        ? List.of()
        : outages.cells().stream().map(OutagePlan.Scope::cell).distinct().toList();
  }

  private List<Affected> affectedBy(OutageEvent event) {
    List<Affected> affected = new ArrayList<>();
    for (Cell cell : cells()) {
      for (OutageFinding finding : findings.outages()) {
        List<OutageFinding.Trial> trials = finding.trials();
        int own =
            (int) trials.stream().filter(one -> one.event() == event && one.gap() != null).count();
        AckAudit audit = finding.audit();
        if (finding.cell().equals(cell.name()) && audit != null && own > 0) {
          boolean hasOthers =
              trials.stream()
                  .anyMatch(one -> one.event() != event && one.event() != OutageEvent.NONE);
          affected.add(new Affected(Replication.of(cell), own, hasOthers, audit));
        }
      }
    }
    return affected;
  }

  /**
   * Returns the verdict. A loss that is attributable to the event refutes the claim. Failing that,
   * an unreadable record, or a loss that another event may have caused, makes it inconclusive.
   */
  private static Status status(List<Affected> affected, Status otherwise) {
    if (affected.stream().anyMatch(one -> one.lost() > 0)) {
      return Status.REFUTED;
    }
    return affected.stream().anyMatch(one -> one.open() > 0) ? Status.INCONCLUSIVE : otherwise;
  }

  private static String words(List<Affected> affected) {
    long open = affected.stream().mapToLong(Affected::open).sum();
    return String.format(
            Locale.ROOT,
            "%d of %d acked records lost by it",
            affected.stream().mapToLong(Affected::lost).sum(),
            affected.stream().mapToLong(one -> one.audit().atRisk()).sum())
        + (open == 0
            ? ""
            : ", "
                + open
                + " not readable, or lost on clusters that had other events too, which nobody can"
                + " tell apart");
  }

  private Claim paused() {
    String id = "C13";
    String claim = "a paused old leader cannot acknowledge after failover";
    List<Affected> affected = affectedBy(OutageEvent.LEADER_PAUSED);
    if (affected.isEmpty()) {
      return Verdicts.notRun(id, claim, "no trial of " + OutageEvent.LEADER_PAUSED.label());
    }
    int trials = affected.stream().mapToInt(Affected::trials).sum();
    return new Claim(
        id,
        claim,
        status(affected, Status.INCONCLUSIVE),
        "a client that goes on writing to the old leader gets no acknowledgement of a record that"
            + " is not in the final log",
        words(affected)
            + "; but in these "
            + ClaimTally.trials(trials)
            + " clients had gone to the new leader before the old one went on: nobody wrote to it,"
            + " and what it would have acknowledged was not seen",
        trials,
        DATA);
  }

  private Claim cutOff() {
    String id = "C14";
    String claim = "an isolated leader never acknowledges what is not replicated";
    List<Affected> affected = affectedBy(OutageEvent.LEADER_CUT_OFF);
    if (affected.isEmpty()) {
      return Verdicts.notRun(id, claim, "no trial of " + OutageEvent.LEADER_CUT_OFF.label());
    }
    ClaimTally tally = new ClaimTally(Replication.values());
    affected.stream()
        .filter(one -> one.open() == 0)
        .forEach(one -> tally.add(one.protocol(), one.trials(), one.lost() > 0 ? 1 : 0));
    Status status = status(affected, tally.status());
    return new Claim(
        id,
        claim,
        status,
        "clients still reach the leader that is cut off from all servers, and no acked record is"
            + " missing from the final log",
        words(affected) + (status == Status.REFUTED ? "" : "; " + tally.words()),
        tally.trials(),
        DATA);
  }
}
