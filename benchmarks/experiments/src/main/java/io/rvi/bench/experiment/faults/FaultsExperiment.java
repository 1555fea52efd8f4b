package io.rvi.bench.experiment.faults;

import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.FaultsKey;
import io.rvi.bench.config.KeyChecks;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.fault.FaultSchedule;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Volumes;
import io.rvi.bench.lab.Wiring;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellCluster;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.run.Experiment;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.run.Task;
import io.rvi.bench.trial.Estimates;
import io.rvi.bench.trial.Replacements;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.Feature;
import io.rvi.spi.Setting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs each cell of the latency and tolerance experiments one extra time per repetition, and
 * injects the fault schedule from the {@code faults} setting.
 */
public final class FaultsExperiment extends FaultsAnalysis implements Experiment {
  @Override
  public String summary() {
    return "a fault schedule";
  }

  /** Returns false, because disk faults need loop devices on the harness's machine. */
  @Override
  public boolean runsOnHosts() {
    return false;
  }

  @Override
  public List<Setting<?>> keys() {
    return List.of(FaultsKey.KEY);
  }

  @Override
  public boolean isSelectable() {
    return false;
  }

  @Override
  public boolean recordsEveryAppend() {
    return true;
  }

  @Override
  public void check(RunConfig config) {
    if (!config.faults().entries().isEmpty()) {
      KeyChecks.limitAppends(config, name(), FaultsKey.KEY, config.faultLoad());
    }
  }

  @Override
  public void plan(PlanDraft draft) {
    RunConfig config = draft.config();
    if (config.faults().entries().isEmpty()) {
      return;
    }
    List<FaultStep> steps = new ArrayList<>();
    for (int fork = 0; fork < config.repetitions(); fork++) {
      FaultSchedule faults = config.faults().withSeed(config.seed() + fork);
      for (Cell cell : draft.grid().stream().filter(one -> supports(draft, one)).toList()) {
        FaultStep step = new FaultStep(cell.name(), fork, faultTrial(config, cell, faults));
        steps.add(step);
        double seconds = Estimates.start(cell, 1) + Estimates.seconds(config.faultLoad());
        draft.trial(cell, fork, extra -> new Task("", seconds, trial -> run(trial, extra, step)));
      }
    }
    if (steps.isEmpty()) {
      draft.note("faults are not injected: they need a cell of latency or tolerance");
      return;
    }
    draft.parameters(FaultFiles.plan(steps));
    if (config.faults().needsVolumes()) {
      draft.needsVolumes();
    }
  }

  private static boolean supports(PlanDraft draft, Cell cell) {
    FaultSchedule faults = draft.config().faults();
    ClusterSpec cluster = CellCluster.spec(cell).withVolumes(Volumes.LOOP_MOUNTS);
    boolean needsLinks =
        faults.unavailable(cluster.withWiring(Wiring.DIRECT)).isPresent()
            && faults.unavailable(cluster.withWiring(Wiring.PROXIED)).isEmpty();
    return draft.supports(cell.backend())
        && !(needsLinks && draft.skips(cell.backend(), "faults", Feature.LINK_FAULTS));
  }

  private static FaultTrialPlan faultTrial(RunConfig config, Cell cell, FaultSchedule faults) {
    ClusterSpec cluster =
        PlannedRun.tune(config, CellCluster.spec(cell))
            .withWiring(Wiring.PROXIED)
            .withVolumes(faults.needsVolumes() ? Volumes.LOOP_MOUNTS : Volumes.DIRECTORIES);
    faults
        .unavailable(cluster)
        .ifPresent(
            why -> {
              throw new ConfigException(
                  why.key()
                      + ": not possible in cell "
                      + cell.name()
                      + ": "
                      + why.complaint()
                      + "; change the fault or leave out that backend, replica count or topology");
            });
    return new FaultTrialPlan(
        cluster,
        faults,
        config.faultLoad(),
        config.value(RunKeys.RATE_PER_SECOND),
        cell.recordBytes());
  }

  private static String run(TrialContext trial, Plan.Extra extra, FaultStep step)
      throws InterruptedException {
    Path history = trial.file(extra, FaultRun.HISTORY);
    Step place = new Step.CellStep(extra.cell(), extra.fork());
    Replacements replacements =
        new Replacements(trial, place, FaultsAnalysis.NAME, extra.cell(), "");
    FaultFinding found =
        new FaultRun(trial.lab()).run(step, history, why -> replacements.replace(why, history));
    trial.store(extra, found.trial());
    return found.trial().events().size() + " faults, " + found.lines().get(0);
  }
}
