package io.rvi.bench.jmh;

import io.rvi.bench.internal.trial.LoadAudit;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Audits the iterations of a fork. JMH cannot repeat an iteration, so a dropout marks the result.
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

  /** Marks the iteration if a replica dropped out of it. */
  void endIteration() {
    try (LoadAudit.Round ended = Objects.requireNonNull(round)) {
      reportDropouts(ended.finish());
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /** Reads the records of all iterations back, and fails the fork unless they are there. */
  void endTrial() {
    if (round != null) {
      // An iteration that failed has left it open.
      round.close();
    }
    try {
      LoadAudit.requireRecords(audit.readBack());
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /** Marks every figure of the iteration, and names the replicas in JMH's log. */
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
