package io.rvi.bench.internal.experiments.durability;

import io.rvi.bench.experiment.DurabilityEvent;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.trial.recovery.Recovery;
import io.rvi.bench.internal.trial.recovery.RecoveryWatch;
import io.rvi.bench.internal.trial.recovery.Retried;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds out whether restarted replicas serve. If they are too slow to tell, the trial is void. */
record Comeback(RecoveryWatch watch, DurabilityEvent event) {
  /** So that a new leader has a history of its own. */
  private static final int APPENDS = 10;

  /** When the first of several appends was acknowledged; null if writes have stopped. */
  @Nullable Long awaitAppends(Supplier<CompletableFuture<?>> append, boolean mayStop)
      throws TrialException, InterruptedException {
    Retried first = new Retried(append);
    for (int i = 0; i < APPENDS; i++) {
      if (await(i == 0 ? first : new Retried(append), mayStop) == Recovery.STOPPED) {
        return null;
      }
    }
    return first.succeededNs();
  }

  /** Never returns {@link Recovery#UNDECIDED}. */
  Recovery await(Retried request, boolean mayStop) throws TrialException, InterruptedException {
    Recovery recovery = watch.await(request::hasSucceeded, mayStop, Set.of());
    if (recovery == Recovery.UNDECIDED) {
      throw new TrialException("after " + event.label() + ", " + RecoveryWatch.TOO_SLOW, null);
    }
    return recovery;
  }
}
