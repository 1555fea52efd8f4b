package io.rvi.bench.claims;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.figure.Claims.Claim;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LossFinding;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Replication;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Judges claims C01 to C07 from the crash and disk-loss trials. Each trial is checked separately,
 * because one counterexample refutes a claim. A trial that could not have contradicted the claim
 * does not count.
 */
record ToleranceClaims(Plan plan, Findings findings) {
  private static final List<String> DATA =
      List.of("derived/tolerance-trials.csv", "raw/findings.json");

  private static final String REFUSED = "NOT_ENOUGH_REPLICAS";

  List<Claim> judge() {
    return List.of(
        ofEach(
            "C01",
            "a full ISR of n replicas survives n - 1 disk losses without losing an"
                + " acknowledged record",
            "L_full = n - 1 in every trial that goes on until a record is lost or one replica is"
                + " left",
            ToleranceClaims::fullLoss,
            Replication.IN_SYNC_SET),
        ofEach(
            "C02",
            "durability depends on the current ISR, not on n",
            "with the in-sync set down, the replicas outside it serve nothing, and nothing is lost",
            (cell, found) -> leftBehind(found),
            Replication.IN_SYNC_SET),
        ofEach(
            "C03",
            "min.insync.replicas = m guarantees L = m - 1",
            "L = m - 1 in every trial that goes on until a record is lost or one replica is left",
            ToleranceClaims::leastLoss,
            Replication.IN_SYNC_SET),
        ofEach(
            "C04",
            "a majority tolerates floor((n - 1) / 2) crashes",
            "W = n - floor(n / 2) - 1",
            ToleranceClaims::crashes,
            Replication.MAJORITY),
        equalAtMajority(),
        ofEach(
            "C06",
            "W + L = n - 1 for both protocols",
            "W + L = n - 1 in every repetition that shows both",
            ToleranceClaims::sum,
            Replication.IN_SYNC_SET,
            Replication.MAJORITY),
        ofEach(
            "C07",
            "below min.insync.replicas, writes are refused and reads continue",
            "every append ends as " + REFUSED + ", every read is answered",
            ToleranceClaims::refusal,
            Replication.IN_SYNC_SET));
  }

  /**
   * One trial's evidence on a claim.
   *
   * @param figure the observed value, as text
   * @param holds whether that value agrees with the claim
   */
  private record Shown(String figure, boolean holds) {}

  /**
   * Checks a claim against one repetition. The result is empty if the repetition could not have
   * contradicted the claim.
   */
  private interface Reading {
    Optional<Shown> of(Cell cell, CellFinding found);
  }

  /** Judges a claim that must hold in every trial of the given protocols. */
  private Claim ofEach(
      String id, String claim, String expected, Reading reading, Replication... about) {
    ClaimTally tally = new ClaimTally(about);
    List<String> seen = new ArrayList<>();
    for (Cell cell : cellsOfSeveral(about)) {
      List<Shown> shown =
          CellFilter.found(findings, cell).stream()
              .flatMap(found -> reading.of(cell, found).stream())
              .toList();
      shown.forEach(one -> tally.add(Replication.of(cell), one.holds()));
      if (!shown.isEmpty()) {
        String figures = distinct(shown.stream().map(Shown::figure).toList());
        seen.add(cell.name() + ": " + figures + " (" + ClaimTally.trials(shown.size()) + ")");
      }
    }
    return claim(id, claim, expected, tally, seen);
  }

  private static Claim claim(
      String id, String claim, String expected, ClaimTally tally, List<String> seen) {
    return seen.isEmpty()
        ? Verdicts.notRun(id, claim, "no trial of this run could have contradicted it")
        : new Claim(
            id,
            claim,
            tally.status(),
            expected,
            tally.words() + ". " + String.join("; ", seen),
            tally.trials(),
            DATA);
  }

  /**
   * Returns the cells that use one of these protocols and have more than one replica. A single
   * replica says nothing about any of these claims.
   */
  private List<Cell> cellsOfSeveral(Replication... protocols) {
    return plan.cells().stream()
        .filter(cell -> cell.replicas() > 1)
        .filter(cell -> Arrays.asList(protocols).contains(Replication.of(cell)))
        .toList();
  }

  private static String distinct(List<?> figures) {
    return figures.stream()
        .map(String::valueOf)
        .distinct()
        .sorted()
        .collect(Collectors.joining(" or "));
  }

  private static Optional<Shown> fullLoss(Cell cell, CellFinding found) {
    LossFinding loss = found.loss();
    if (loss == null || !loss.decides(loss.permanentLossFull())) {
      return Optional.empty();
    }
    int survived = loss.permanentLossFull();
    return Optional.of(new Shown("L_full " + survived, survived == cell.replicas() - 1));
  }

  private static Optional<Shown> leftBehind(CellFinding found) {
    LossFinding loss = found.loss();
    LossFinding.Revival behind = loss == null ? null : loss.leftBehind();
    if (loss == null || behind == null) {
      return Optional.empty();
    }
    boolean isLost = behind.lost() > 0 || loss.permanentLoss() < 0;
    return Optional.of(
        new Shown(
            (behind.served() ? "served" : "served nothing") + (isLost ? ", records lost" : ""),
            !behind.served() && !isLost));
  }

  private static Optional<Shown> leastLoss(Cell cell, CellFinding found) {
    LossFinding loss = found.loss();
    if (loss == null) {
      return Optional.empty();
    }
    // Also check what was served: after (min ISR - 1) disk losses, the remaining replicas may have
    // every record on disk and still fail to serve some.
    LossFinding.Revival left = loss.revived();
    boolean isLost = left != null && left.lost() > 0;
    int survived = loss.permanentLoss();
    return loss.decides(survived) || isLost
        ? Optional.of(
            new Shown(
                "L " + survived + (isLost ? " on disk, and less as served" : ""),
                survived == cell.minInSync() - 1 && !isLost))
        : Optional.empty();
  }

  private static Optional<Shown> crashes(Cell cell, CellFinding found) {
    CrashFinding crash = found.crash();
    return crash == null || crash.undecided() != null
        ? Optional.empty()
        : Optional.of(
            new Shown(
                "W " + crash.writesResume(), crash.writesResume() == (cell.replicas() - 1) / 2));
  }

  /**
   * The numbers of crashes (W) and disk losses (L) that a cluster survived, in a repetition that
   * determined both.
   */
  private record Survived(int crashes, int losses) {
    static Optional<Survived> of(CellFinding found) {
      CrashFinding crash = found.crash();
      LossFinding loss = found.loss();
      return crash == null
              || crash.undecided() != null
              || loss == null
              || !loss.decides(loss.permanentLoss())
          ? Optional.empty()
          : Optional.of(new Survived(crash.writesResume(), loss.permanentLoss()));
    }

    @Override
    public String toString() {
      return "W " + crashes + " and L " + losses;
    }
  }

  private static Optional<Shown> sum(Cell cell, CellFinding found) {
    return Survived.of(found)
        .map(
            both -> {
              int sum = both.crashes() + both.losses();
              return new Shown("W + L " + sum, sum == cell.replicas() - 1);
            });
  }

  private static Optional<Shown> refusal(Cell cell, CellFinding found) {
    CrashFinding crash = found.crash();
    CrashFinding.Refusal refusal = crash == null ? null : crash.refusal();
    if (refusal == null || cell.minInSync() == 1) {
      return Optional.empty();
    }
    String append = refusal.append().isEmpty() ? "committed" : refusal.append();
    String read = refusal.read().isEmpty() ? "answered" : refusal.read();
    return Optional.of(
        new Shown(
            "append " + append + ", read " + read,
            refusal.append().equals(REFUSED) && refusal.read().isEmpty()));
  }

  /** Judges C05. Each pair of one ISR repetition and one majority repetition is a trial. */
  private Claim equalAtMajority() {
    ClaimTally tally = new ClaimTally(Replication.IN_SYNC_SET);
    List<String> seen = new ArrayList<>();
    for (Cell set : cellsOfSeveral(Replication.IN_SYNC_SET)) {
      // With two replicas a majority is all of them, so the comparison would be trivial.
      if (set.replicas() < 3 || set.minInSync() != set.replicas() / 2 + 1) {
        continue;
      }
      for (Cell majority : cellsOfSeveral(Replication.MAJORITY)) {
        List<Survived> ofSet = survived(set);
        List<Survived> ofMajority = survived(majority);
        int pairs = Math.min(ofSet.size(), ofMajority.size());
        if (majority.replicas() != set.replicas()
            || majority.flush() != set.flush()
            || pairs == 0) {
          continue;
        }
        for (int i = 0; i < pairs; i++) {
          tally.add(Replication.IN_SYNC_SET, ofSet.get(i).equals(ofMajority.get(i)));
        }
        seen.add(
            "n=" + set.replicas() + ": " + distinct(ofSet) + " beside " + distinct(ofMajority));
      }
    }
    return claim(
        "C05",
        "ISR with m set to a majority has the same W and L as a majority quorum",
        "equal",
        tally,
        seen);
  }

  private List<Survived> survived(Cell cell) {
    return CellFilter.found(findings, cell).stream()
        .flatMap(found -> Survived.of(found).stream())
        .toList();
  }
}
