package io.rvi.bench.experiment.latency;

import io.rvi.bench.analysis.SharedClusters;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.trial.FollowUp;
import io.rvi.bench.trial.LoadTarget;
import io.rvi.bench.trial.TrialContext;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs each follow-up of a repetition exactly once. A follow-up is work of another experiment that
 * runs after the latency loads. It reuses warm JVMs if suitable ones are still running.
 */
final class FollowUpRunner {
  private final TrialContext context;
  private final SharedClusters sharing;
  private final List<FollowUp> waiting;
  private final List<String> progress = new ArrayList<>();

  FollowUpRunner(TrialContext context, Plan plan, List<FollowUp> all) {
    this.context = context;
    this.sharing = new SharedClusters(plan);
    this.waiting = new ArrayList<>(all);
  }

  /**
   * Runs the pending follow-ups that can reuse a target's JVMs, after the target's loads have
   * finished. Stops at the first follow-up that fails.
   */
  void runAfter(LoadTarget target) throws InterruptedException {
    if (target instanceof ClusterTarget host) {
      for (FollowUp followUp : List.copyOf(waiting)) {
        if (sharing.hosts(host.widest(), followUp.cell()) && run(followUp, host).hasFailed()) {
          return;
        }
      }
    }
  }

  /**
   * Runs the remaining follow-ups in fresh JVMs, and returns the progress lines of all follow-ups.
   */
  List<String> finish() throws InterruptedException {
    for (FollowUp followUp : List.copyOf(waiting)) {
      var unused = run(followUp, null);
    }
    return progress;
  }

  private FollowUp.Ending run(FollowUp followUp, FollowUp.@Nullable WarmJvms jvms)
      throws InterruptedException {
    waiting.remove(followUp);
    context.phases().accept("measuring " + followUp.name());
    FollowUp.Ending ending = followUp.run(context, jvms);
    progress.add(followUp.name() + ": " + ending.progress());
    return ending;
  }
}
