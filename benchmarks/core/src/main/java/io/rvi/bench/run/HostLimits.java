package io.rvi.bench.run;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import java.util.List;
import java.util.stream.Stream;

/** Checks that a run can be executed on remote hosts. */
public final class HostLimits {
  private HostLimits() {}

  /** Whether each host of a run represents a zone. */
  public static boolean spansZones(RunConfig config) {
    return Experiments.named(config.value(Experiments.KEY)).stream()
        .anyMatch(Experiment::spansZones);
  }

  /**
   * Rejects a run that these hosts cannot execute. The error names the offending experiment or
   * cell.
   */
  static void check(RunConfig config, int hosts) {
    Plan plan = PlanDraft.plan(config).plan();
    List<String> possible =
        Experiments.all().stream().filter(Experiment::runsOnHosts).map(Experiment::name).toList();
    List<String> refused =
        Stream.concat(
                config.value(Experiments.KEY).stream(),
                plan.extras().stream().map(Plan.Extra::experiment))
            .filter(name -> !possible.contains(name))
            .distinct()
            .toList();
    if (!refused.isEmpty()) {
      throw config.refusal(
          Experiments.KEY,
          String.join(", ", refused)
              + " cannot run on remote hosts; use topology processes, or choose among "
              + String.join(", ", possible));
    }
    // An experiment that spans zones must use the run's highest replica count. Otherwise there
    // would be more hosts than nodes, and ZooKeeper servers or controllers would be placed outside
    // the zones of the nodes.
    int widest = CellFilter.cells(plan).mapToInt(Cell::replicas).max().orElse(0);
    for (Plan.Extra trial : plan.extras()) {
      if (trial.cell().replicas() < widest
          && Experiments.all().stream()
              .anyMatch(one -> one.spansZones() && one.name().equals(trial.experiment()))) {
        throw config.refusal(
            Experiments.KEY,
            "on remote hosts, "
                + trial.experiment()
                + " must have the run's highest replica count, "
                + widest
                + "; run it separately for each count");
      }
    }
    for (Cell cell :
        Stream.concat(CellFilter.cells(plan), plan.extras().stream().map(Plan.Extra::cell))
            .toList()) {
      if (cell.replicas() > hosts) {
        throw new ConfigException(
            "hosts: "
                + cell.name()
                + " needs "
                + cell.replicas()
                + " hosts, one per replica, but there are "
                + hosts
                + "; add hosts, or lower replicas and the experiments' own counts, such as outageReplicas");
      }
    }
  }
}
