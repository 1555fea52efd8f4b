package io.rvi.bench.claims;

import io.rvi.api.Flush;
import io.rvi.bench.experiment.durability.DurabilityRow;
import io.rvi.bench.figure.Claims.Claim;
import io.rvi.bench.figure.Claims.Status;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Replication;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Judges claims C08 to C12 from the power-loss and unclean-election trials. */
final class DurabilityClaims {
  private static final List<String> DATA =
      List.of("derived/durability.csv", "derived/durability-trials.csv");

  private final List<DurabilityRow> rows;

  DurabilityClaims(Plan plan, Findings findings) {

    this.rows = DurabilityRow.of(plan, findings);
  }

  List<Claim> judge() {
    return List.of(unclean(), lastStanding(), majorityWithoutFsync(), oneOfTheSet(), all());
  }

  private static boolean isInSync(DurabilityRow row) {
    return Replication.of(row.planned()) == Replication.IN_SYNC_SET;
  }

  private List<DurabilityRow> rows(Predicate<DurabilityRow> which, DurabilityEvent... events) {
    return rows.stream()
        .filter(row -> row.trials() > 0 && List.of(events).contains(row.event()))
        .filter(which)
        .toList();
  }

  private static boolean isUnflushed(DurabilityRow row) {
    return row.planned().flush() == Flush.NONE;
  }

  private static String words(List<DurabilityRow> seen) {
    return seen.stream()
        .map(
            row ->
                String.format(
                    Locale.ROOT,
                    "%s %s: %d of %d acked records lost in %d of %d trials (%d counted by"
                        + " payload), %d unavailable",
                    row.cell(),
                    row.event().label(),
                    row.lost(),
                    row.acked(),
                    row.losing(),
                    row.trials(),
                    row.countedLost(),
                    row.unavailable()))
        .collect(Collectors.joining("; "));
  }

  /**
   * Builds a claim. Its observation is a description of the rows in {@code seen}, followed by
   * {@code more}.
   */
  private static Claim claim(
      String id,
      String claim,
      String expected,
      List<DurabilityRow> seen,
      Status status,
      String more) {
    return new Claim(
        id,
        claim,
        status,
        expected,
        words(seen) + (more.isEmpty() ? "" : "; " + more),
        seen.stream().mapToInt(DurabilityRow::trials).sum(),
        DATA);
  }

  private static boolean none(List<DurabilityRow> seen) {
    return seen.stream().allMatch(row -> row.lost() == 0 && row.countedLost() == 0);
  }

  /**
   * Whether the row shows lost records. A loss counts only if the history checker, an independent
   * comparison of payloads and any truncations that the nodes reported agree on its size.
   */
  private static boolean isLost(DurabilityRow row) {
    return row.lost() > 0 && row.countsAgree();
  }

  private static boolean countsAgree(List<DurabilityRow> seen) {
    return seen.stream().allMatch(DurabilityRow::countsAgree);
  }

  private Claim unclean() {
    String id = "C08";
    String claim = "unclean election trades durability for availability";
    List<DurabilityRow> seen = rows(DurabilityClaims::isInSync, DurabilityEvent.UNCLEAN_ELECTION);
    if (seen.isEmpty()) {
      return Verdicts.notRun(id, claim, "no trial of an unclean election");
    }
    boolean served =
        seen.stream().allMatch(row -> row.servedWithoutRest() == row.triedWithoutRest());
    boolean lost = seen.stream().allMatch(row -> row.losing() == row.trials());
    String nodes =
        seen.stream()
            .map(
                row ->
                    row.servedWithoutRest()
                        + " of "
                        + row.triedWithoutRest()
                        + " served without the old leader; nodes said "
                        + (row.nodesCountLost() == null
                            ? "nothing"
                            : row.nodesCountLost() + " to " + row.nodesCountCut() + " are lost"))
            .collect(Collectors.joining("; "));
    // Theory predicts that writes always resume and that records are always lost, so every trial
    // must show both.
    return claim(
        id,
        claim,
        "appends go on without the old leader, and what it alone acknowledged is lost, in every"
            + " trial",
        seen,
        !countsAgree(seen)
            ? Status.INCONCLUSIVE
            : served && lost ? Status.CONFIRMED : Status.REFUTED,
        nodes);
  }

  /**
   * Judges a claim that records can be lost without fsync but not with it. Theory does not predict
   * a loss in every trial, so trials without a loss do not refute the claim.
   */
  private static Claim losesWithoutFsync(
      String id, String claim, String expected, List<DurabilityRow> seen) {
    List<DurabilityRow> without = seen.stream().filter(DurabilityClaims::isUnflushed).toList();
    List<DurabilityRow> with = seen.stream().filter(row -> !isUnflushed(row)).toList();
    if (without.isEmpty() || with.isEmpty()) {
      return Verdicts.notRun(id, claim, "not tried both with and without an fsync");
    }
    boolean isLostWith = with.stream().anyMatch(DurabilityClaims::isLost);
    boolean isLostWithout = without.stream().allMatch(DurabilityClaims::isLost);
    int trials = with.stream().mapToInt(DurabilityRow::trials).sum();
    return claim(
        id,
        claim,
        expected,
        seen,
        isLostWith
            ? Status.REFUTED
            : isLostWithout && countsAgree(seen) ? Status.CONFIRMED : Status.INCONCLUSIVE,
        none(with)
            ? "none lost with an fsync in "
                + ClaimTally.trials(trials)
                + ", "
                + ClaimTally.excluded(trials)
            : "");
  }

  private Claim lastStanding() {
    return losesWithoutFsync(
        "C09",
        "the last replica standing can lose committed data without an fsync",
        "records lost in class none, none with an fsync",
        rows(DurabilityClaims::isInSync, DurabilityEvent.LAST_STANDING));
  }

  private Claim majorityWithoutFsync() {
    return losesWithoutFsync(
        "C10",
        "without fsync, a majority can lose acknowledged data after one power loss and"
            + " an election",
        "records lost in class none, none with an fsync; one node loses power, and elects with a"
            + " laggard",
        rows(
            row -> !isInSync(row),
            DurabilityEvent.ACKER_WITH_LAGGARDS,
            DurabilityEvent.ACKER_LAST));
  }

  private Claim oneOfTheSet() {
    String id = "C11";
    String claim = "without fsync, an ISR of two or more survives one power loss";
    List<DurabilityRow> seen =
        rows(
            row -> isInSync(row) && isUnflushed(row),
            DurabilityEvent.FOLLOWER,
            DurabilityEvent.LEADER);
    if (seen.stream().map(DurabilityRow::event).distinct().count() < 2) {
      return Verdicts.notRun(
          id, claim, "power loss of one follower and of the leader not both tried");
    }
    ClaimTally tally = new ClaimTally(Replication.IN_SYNC_SET);
    seen.forEach(
        row -> tally.add(Replication.IN_SYNC_SET, row.trials(), isLost(row) ? row.losing() : 0));
    boolean isSure = countsAgree(seen) && seen.stream().allMatch(row -> row.unavailable() == 0);
    return claim(
        id,
        claim,
        "no acked record lost, whether a follower or the leader loses power",
        seen,
        isSure || tally.status() == Status.REFUTED ? tally.status() : Status.INCONCLUSIVE,
        isSure ? tally.words() : "");
  }

  private Claim all() {
    List<DurabilityRow> seen = rows(row -> true, DurabilityEvent.ALL);
    String id = "C12";
    String claim = "both protocols can lose unflushed records when all nodes lose power";
    long protocols =
        seen.stream()
            .filter(DurabilityClaims::isUnflushed)
            .map(DurabilityClaims::isInSync)
            .distinct()
            .count();
    return protocols < 2
        ? Verdicts.notRun(id, claim, "not tried without an fsync on both protocols")
        : losesWithoutFsync(
            id, claim, "records lost in class none by both, none with an fsync", seen);
  }
}
