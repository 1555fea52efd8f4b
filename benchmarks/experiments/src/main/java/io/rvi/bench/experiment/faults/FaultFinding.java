package io.rvi.bench.experiment.faults;

import io.rvi.bench.history.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of one fault trial of a run.
 *
 * @param trial what the trial recorded
 * @param verdict the checker's verdict on the history; null if the trial failed. The verdict
 *     applies even to a void trial (one that does not count), because a violation is real in any
 *     trial
 * @param atRisk records acknowledged before the last fault; null without a verdict, and in bundles
 *     older than rules version 5
 */
public record FaultFinding(FaultRecord trial, @Nullable Verdict verdict, @Nullable Long atRisk) {
  /** A finding without a count of the records at risk. */
  public FaultFinding(FaultRecord trial, @Nullable Verdict verdict) {
    this(trial, verdict, null);
  }

  /** Whether the checker found a violated guarantee. */
  public boolean violated() {
    return verdict != null && verdict.status() == Verdict.Status.VIOLATED;
  }

  /** Whether the trial ran, is not void, and could be judged. */
  public boolean conclusive() {
    return trial.failure() == null
        && trial.voidBecause() == null
        && verdict != null
        && verdict.status() != Verdict.Status.UNAVAILABLE;
  }

  /**
   * A short status, such as {@code SAFE}, {@code VIOLATED}, {@code VOID, SAFE} or {@code FAILED}.
   */
  public String word() {
    if (verdict == null) {
      return "FAILED";
    }
    return (trial.voidBecause() == null ? "" : "VOID, ") + verdict.status();
  }

  /** Lines of text that say why the trial failed or is void, followed by the checker's verdict. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    if (trial.failure() != null) {
      lines.add("FAILED: " + trial.failure());
    }
    if (trial.voidBecause() != null) {
      lines.add("VOID: " + trial.voidBecause());
    }
    if (verdict != null) {
      List<String> judged = verdict.lines();
      lines.add(
          judged.get(0)
              + (atRisk == null ? "" : "; " + atRisk + " committed before the last fault"));
      lines.addAll(judged.subList(1, judged.size()));
    }
    return lines;
  }
}
