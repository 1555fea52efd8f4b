package io.rvi.bench.run;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.remote.Fleet;
import io.rvi.spi.Service;
import io.rvi.spi.server.ServerBackend;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Assigns nodes and coordinators (ZooKeeper servers or controllers) to the user's hosts. Baselines
 * run on the same hosts as the nodes.
 */
public final class HostRoles {
  private final PlannedRun run;
  private final int listed;

  /**
   * The clusters for which a host runs a coordinator, keyed by the host's index and then by the
   * kind of coordinator.
   */
  private final Map<Integer, Map<String, Set<String>>> coordinators = new TreeMap<>();

  private final int nodes;

  /** Assigns the roles of a run to the given number of hosts. */
  public HostRoles(PlannedRun run, int listed) {
    this.run = run;
    List<Cell> cells = CellFilter.cells(run.plan()).toList();
    nodes = cells.stream().mapToInt(Cell::replicas).max().orElse(0);
    // If each host represents a zone, the coordinators run on the same hosts as the nodes, and
    // spare hosts stay unused.
    this.listed = HostLimits.spansZones(run.config()) ? Math.min(listed, nodes) : listed;
    for (Trial trial : run.trials()) {
      int count = Experiments.of(trial).coordinators(trial);
      trial.cells().forEach(cell -> place(cell, count));
    }
    // A trial may also run cells that it does not list, with one coordinator each.
    cells.forEach(cell -> place(cell, 1));
  }

  private void place(Cell cell, int count) {
    boolean hasControllers = cell.has(Cell.Trait.CONTROLLERS);
    if (!hasControllers && !(cell.declaration().zooKeeper() && run.config().ownsZooKeeper())) {
      return;
    }
    for (int i = 0; i < count; i++) {
      coordinators
          .computeIfAbsent(
              Fleet.coordinatorHost(i, cell.replicas(), listed), absent -> new TreeMap<>())
          .computeIfAbsent(hasControllers ? "controller" : "ZooKeeper", absent -> new TreeSet<>())
          .add(cell.backend() + "-n" + cell.replicas());
    }
  }

  /**
   * Returns the number of hosts that run a process. These are the first hosts of the list, and
   * dropping the others does not change the placement.
   */
  public int used() {
    return Math.min(
        listed, coordinators.keySet().stream().map(index -> index + 1).reduce(nodes, Math::max));
  }

  /**
   * Returns the number of hosts that JMH benchmarks need. Each benchmark belongs to one of the
   * given experiments, or to none.
   */
  public static int used(
      Collection<String> backends, int replicas, Collection<String> experiments) {
    boolean hasCoordinators =
        backends.stream()
            .map(Lab::backend)
            .anyMatch(
                backend ->
                    backend.services().contains(Service.ZOOKEEPER)
                        || (backend instanceof ServerBackend server && server.hasCoordinators()));
    int most =
        Experiments.all().stream()
            .filter(one -> experiments.contains(one.name()))
            .mapToInt(Experiment::coordinators)
            .reduce(1, Math::max);
    return replicas + (hasCoordinators ? most : 0);
  }

  /** Describes the roles of one host, such as {@code node 2; ZooKeeper of isr-n1}. */
  public String of(int index) {
    List<String> roles =
        new ArrayList<>(index < nodes ? List.of("node " + (index + 1)) : List.of());
    coordinators
        .getOrDefault(index, Map.of())
        .forEach((kind, clusters) -> roles.add(kind + " of " + String.join(", ", clusters)));
    return String.join("; ", roles);
  }
}
