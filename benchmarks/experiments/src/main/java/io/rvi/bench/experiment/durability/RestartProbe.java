package io.rvi.bench.experiment.durability;

import io.rvi.api.Flush;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.Replication;
import io.rvi.bench.plan.Scenarios;
import io.rvi.bench.trial.Recovery;
import io.rvi.bench.trial.RecoveryWatch;
import io.rvi.bench.trial.RetriedRequest;
import io.rvi.bench.trial.StopTheory;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the cluster serves requests again after its replicas restart. If the cluster is so
 * slow that this cannot be decided, the trial is void.
 */
record RestartProbe(RecoveryWatch watch, DurabilityEvent event) {
  /**
   * The number of appends in a probe. It is enough to give a new leader some records that it wrote
   * itself.
   */
  private static final int APPENDS = 10;

  /**
   * Returns what the theory says about an outage that continues after all replicas have restarted.
   * Such an outage is excluded if the settings guarantee that no record is lost. Otherwise the
   * outage is permitted but not predicted, because the replicas usually serve the remaining
   * records, although they may be slow to start.
   */
  static StopTheory withAllBack(DurabilityEvent event, Cell cell) {
    return event.promise(cell) == DurabilityEvent.Promise.MAY_BE_LOST
        ? StopTheory.PERMITTED
        : StopTheory.EXCLUDED;
  }

  /**
   * Returns what the theory says about an outage that continues after the first group of replicas
   * has restarted. Replicas that acknowledged records may still be down at that point.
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
      // The follower that lost power is no longer eligible to lead, because the other replicas
      // could commit without it.
      return true;
    }
    if (cell.has(Cell.Trait.ELECTS_LAST_LEADER)) {
      // This kind of backend waits for the replicas that are still eligible to lead. There are as
      // many of those as min ISR.
      return cell.minInSync() > 1;
    }
    // With fsync, the follower that lost power has kept its records and may lead.
    return cell.flush() == Flush.NONE || back < cell.minInSync();
  }

  /**
   * Returns what the theory says about an outage of reads. If appends have already stopped, a
   * permitted outage counts as predicted. A predicted outage takes less evidence to confirm, and
   * the appends have already supplied the full evidence.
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
