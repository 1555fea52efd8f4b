package io.rvi.bench.jmh;

import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.MissedRate;
import io.rvi.bench.finding.Warning;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.trial.LoadAudit;
import io.rvi.bench.trial.LostRecordsException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a fork's results mean what they say: every replica took part in each iteration, the
 * load kept its rate, and the acknowledged records are in the log afterwards. JMH cannot repeat an
 * iteration, so if a replica drops out, the iteration's results get a warning label instead.
 */
final class JmhAudit {
  static final String REPLICA_DROPPED = "mark.replica-dropped";

  private final LoadAudit audit;
  private LoadAudit.@Nullable Round round;

  JmhAudit(LoadAudit audit) {
    this.audit = audit;
  }

  void beginIteration() {
    round = audit.begin();
  }

  /**
   * Ends the audit of an iteration. If a replica dropped out, adds a warning label to the
   * iteration's results.
   */
  void endIteration() {
    try (LoadAudit.Round ended = Objects.requireNonNull(round)) {
      reportDropouts(ended.finish());
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /**
   * Reads back the acknowledged records of all iterations, or a sample of them. Fails the fork if
   * any of these records is missing, differs or cannot be read.
   */
  void endTrial() {
    if (round != null) {
      // A failed iteration may have left its audit round open.
      round.close();
    }
    try {
      LoadAudit.requireRecords(audit.readBack());
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /**
   * Whether a history (the recorded operations of a trial) shows lost records or another violated
   * guarantee.
   */
  static boolean isViolated(AckAudit found) {
    return found.lost() > 0 || !found.violations().isEmpty();
  }

  /**
   * Fails the fork if the history shows a violated guarantee, or if some records could not be read
   * back.
   */
  static void requireRecords(String cell, AckAudit found) {
    if (isViolated(found)) {
      ForkFiles.noteLoss(cell);
      throw new LostRecordsException(
          cell + ": " + Mark.PROMISE_BROKEN.label() + ": " + String.join("; ", found.lines()));
    }
    if (found.unavailable() > 0) {
      throw new IllegalStateException(
          cell + ": " + found.unavailable() + " acknowledged records could not be read back");
    }
  }

  /**
   * Rejects a trial whose results would understate its latency.
   *
   * @throws IllegalStateException if the backend refused appends, the target rate was missed, so
   *     many operations failed that a percentile would be infinite, or the consumers fell behind
   */
  static void requireFigures(LoadFinding load) {
    LoadFinding.Refusal refusal = load.refusal();
    if (refusal != null) {
      throw new IllegalStateException("the backend refused appends: " + refusal.message());
    }
    Optional<Warning> missed = MissedRate.warning(List.of(load));
    if (missed.isPresent()) {
      throw new IllegalStateException(missed.get().text() + "; lower ratePerSecond");
    }
    for (Percentile percentile : List.of(load.p50(), load.p99(), load.p999())) {
      if (percentile.carried() && percentile.atLeast()) {
        throw new IllegalStateException(
            "the quantile "
                + percentile.quantile()
                + " is "
                + percentile.text()
                + ": appends failed");
      }
    }
    LoadFinding received = load.endToEnd();
    if (received != null
        && (received.saturated() || (received.p99().carried() && received.p99().atLeast()))) {
      throw new IllegalStateException(
          "the consumers fell behind and never received "
              + received.counts().failures()
              + " records; lower ratePerSecond or add consumers");
    }
  }

  /**
   * If any replicas dropped out, adds a warning label to all results of the iteration and lists
   * those replicas in JMH's log.
   */
  static void reportDropouts(List<String> dropouts) {
    if (!dropouts.isEmpty()) {
      TrialFigures.count(REPLICA_DROPPED, 1, "marked");
      System.out.printf("%n# %s: %s%n", Mark.REPLICA_DROPPED.label(), String.join(", ", dropouts));
    }
  }

  private static IllegalStateException interrupted(InterruptedException e) {
    Thread.currentThread().interrupt();
    return new IllegalStateException("the check of the load was interrupted", e);
  }
}
