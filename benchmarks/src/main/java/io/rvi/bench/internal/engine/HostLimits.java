package io.rvi.bench.internal.engine;

import io.rvi.bench.analysis.internal.CellFilter;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Plan;
import java.util.List;
import java.util.stream.Stream;

/** What topology {@code hosts} cannot run. */
public final class HostLimits {
  private HostLimits() {}

  /** Refuses by name what cannot run on so many hosts. */
  public static void check(RunConfig config, int hosts) {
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
              + " cannot run with topology hosts; use topology processes, or choose among "
              + String.join(", ", possible));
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
