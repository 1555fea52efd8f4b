package io.rvi.bench.internal.experiments.durability;

import io.rvi.api.Flush;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DurabilityEvent;
import io.rvi.bench.experiment.Replication;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.stored.plan.Scenarios;
import io.rvi.bench.internal.trial.recovery.Recovery;
import io.rvi.bench.internal.trial.recovery.RecoveryWatch;
import io.rvi.bench.internal.trial.recovery.RetriedRequest;
import io.rvi.bench.internal.trial.recovery.StopTheory;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds out whether restarted replicas serve. If they are too slow to tell, the trial is void. */
record RestartProbe(RecoveryWatch watch, DurabilityEvent event) {
  /** Enough appends for a new leader to have records of its own. */
  private static final int APPENDS = 10;

  /**
   * Returns what theory says about a stop once all replicas have restarted. Settings that may lose
   * records permit a stop but do not predict one, because the replicas usually serve the remaining
   * records, however long they take to start.
   */
  static StopTheory withAllBack(DurabilityEvent event, Cell cell) {
    return event.promise(cell) == DurabilityEvent.Promise.MAY_BE_LOST
        ? StopTheory.PERMITTED
        : StopTheory.EXCLUDED;
  }

  /**
   * Returns what theory says about a stop after the first restart, while replicas that acknowledged
   * records may still be down.
   */
  static StopTheory withFirstBack(DurabilityEvent event, Cell cell) {
    return Scenarios.mixesFailures(event) && needsIntactReplica(event, cell)
        ? StopTheory.PREDICTED
        : withAllBack(event, cell);
  }

  private static boolean needsIntactReplica(DurabilityEvent event, Cell cell) {
    int acknowledging = Scenarios.acknowledging(event, cell);
    int back = cell.replicas() - (acknowledging - 1);
    if (Replication.of(cell) == Replication.MAJORITY) {
      return back <= cell.replicas() / 2;
    }
    if (event == DurabilityEvent.ACKER_WITH_LAGGARDS && acknowledging > cell.minInSync()) {
      // The other replicas could commit without the follower that lost power, so it is no longer
      // eligible to lead.
      return true;
    }
    if (cell.has(Cell.Trait.ELECTS_LAST_LEADER)) {
      // Such a backend waits for the replicas that are still eligible to lead, and there are min
      // ISR of those.
      return cell.minInSync() > 1;
    }
    // With fsync, the follower that lost power has kept its records and may lead.
    return cell.flush() == Flush.NONE || back < cell.minInSync();
  }

  /**
   * Returns what theory says about a stop of reads. If appends have already shown a permitted stop,
   * reads need not prove it again.
   */
  static StopTheory forReads(DurabilityEvent event, Cell cell, boolean haveAppendsStopped) {
    StopTheory theory = withAllBack(event, cell);
    return haveAppendsStopped && theory == StopTheory.PERMITTED ? StopTheory.PREDICTED : theory;
  }

  /**
   * Sends several appends. Returns the time at which the first was acknowledged, or null if writes
   * have stopped.
   */
  @Nullable Long awaitAppends(Supplier<CompletableFuture<?>> append, StopTheory theory)
      throws TrialException, InterruptedException {
    RetriedRequest first = new RetriedRequest(append);
    for (int i = 0; i < APPENDS; i++) {
      if (await(i == 0 ? first : new RetriedRequest(append), theory) == Recovery.STOPPED) {
        return null;
      }
    }
    return first.succeededNs();
  }

  /**
   * Waits until a request succeeds or the cluster has provably stopped. Throws instead of returning
   * {@link Recovery#UNDECIDED}.
   */
  Recovery await(RetriedRequest request, StopTheory theory)
      throws TrialException, InterruptedException {
    Recovery recovery = watch.await(request::hasSucceeded, theory, Set.of());
    if (recovery == Recovery.UNDECIDED) {
      throw new TrialException("after " + event.label() + ", " + RecoveryWatch.TOO_SLOW, null);
    }
    return recovery;
  }
}
