package io.rvi.bench.internal.experiments.latency;

import io.rvi.bench.analysis.internal.SharedClusters;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.trial.Contender;
import io.rvi.bench.internal.trial.Sequel;
import io.rvi.bench.internal.trial.TrialContext;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs each sequel of a repetition exactly once, in warm JVMs if any that suit it survive. */
final class Sequels {
  private final TrialContext context;
  private final SharedClusters sharing;
  private final List<Sequel> waiting;
  private final List<String> progress = new ArrayList<>();

  Sequels(TrialContext context, Plan plan, List<Sequel> all) {
    this.context = context;
    this.sharing = new SharedClusters(plan);
    this.waiting = new ArrayList<>(all);
  }

  /** Runs those that suit a contender whose own loads are finished, until one fails in it. */
  void runAfter(Contender contender) throws InterruptedException {
    if (contender instanceof ClusterContender host) {
      for (Sequel sequel : List.copyOf(waiting)) {
        if (sharing.hosts(host.widest(), sequel.cell()) && run(sequel, host).hasFailed()) {
          return;
        }
      }
    }
  }

  /** Runs the rest on their own, and returns the progress lines of all. */
  List<String> finish() throws InterruptedException {
    for (Sequel sequel : List.copyOf(waiting)) {
      var unused = run(sequel, null);
    }
    return progress;
  }

  private Sequel.Ending run(Sequel sequel, Sequel.@Nullable WarmJvms jvms)
      throws InterruptedException {
    waiting.remove(sequel);
    context.phases().accept("measuring " + sequel.name());
    Sequel.Ending ending = sequel.run(context, jvms);
    progress.add(sequel.name() + ": " + ending.progress());
    return ending;
  }
}
