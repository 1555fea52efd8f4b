package io.rvi.bench.experiment.outage;

import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.trial.LoadedCluster;
import io.rvi.bench.trial.Replacements;
import io.rvi.bench.trial.StepWork;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs one outage step: starts a fresh cluster, injects the events in order, checks the history and
 * writes the raw files.
 */
final class OutageRun {
  private final TrialContext context;
  private final Step.OutageStep step;
  private final Plan plan;
  private final List<OutageFinding.Trial> trials = new ArrayList<>();
  private @Nullable AckAudit audit;
  private @Nullable OutcomeCounts counts;

  OutageRun(TrialContext context, Plan plan, Step.OutageStep step) {
    this.context = context;
    this.step = step;
    this.plan = plan;
  }

  /**
   * Runs the step. A failure is returned in the finding, with the trials that finished before it.
   */
  OutageFinding run() throws InterruptedException {
    String failure = StepWork.failure(this::measure);
    return new OutageFinding(
        step.cell().name(),
        step.fork(),
        context.seed(),
        CellSettings.failureDetection(step.cell()).toMillis(),
        trials,
        audit,
        counts,
        failure);
  }

  private void measure() throws StartException, TrialException, IOException, InterruptedException {
    try (OutageCluster session =
        OutageCluster.start(
            context.lab(),
            step.cell(),
            context.tuning(),
            Objects.requireNonNull(plan.outages()).ratePerSecond(),
            plan.loadSpec().resumeMax(),
            context.raw().file(step, "outage.history"),
            context.seed())) {
      try {
        for (OutageEvent event : step.events()) {
          Replacements replacements =
              new Replacements(context, step, OutageAnalysis.NAME, step.cell(), event.label());
          trials.add(session.trial(event, replacements::replace));
        }
      } finally {
        conclude(session.end());
      }
    }
  }

  private void conclude(LoadedCluster.Ended ended) throws IOException {
    audit = ended.audit();
    counts = ended.load().counts();
    List<Long> eventsNs = trials.stream().map(trial -> trial.times().injectedNs()).toList();
    ended.files().write(context.raw(), step, "outage", eventsNs);
  }
}
