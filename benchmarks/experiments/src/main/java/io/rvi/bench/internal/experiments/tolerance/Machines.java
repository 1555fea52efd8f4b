package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.api.NodeId;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.stored.plan.Predictions;
import io.rvi.bench.internal.trial.Clusters;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ZooKeeperEnsemble;
import io.rvi.bench.lab.fault.Harm;
import io.rvi.spi.StartException;
import java.util.List;
import java.util.Optional;

/**
 * Fails and restarts the machines of a cluster, one for each replica.
 *
 * <p>All servers share one host, so any ZooKeeper server can stand for the one on a given machine.
 * A failing machine therefore always takes one, the ensemble's leader first, while any is left.
 * That is the worst placement, whichever replicas a trial kills.
 *
 * @param hostZooKeeper whether they run ZooKeeper too; otherwise it never fails
 */
public record Machines(Cluster cluster, boolean hostZooKeeper) {
  private Optional<ZooKeeperEnsemble> ensemble() {
    return cluster.zooKeeper().filter(unused -> hostZooKeeper);
  }

  /** The failures that theory says a cell tolerates on them. */
  int theory(Cell cell) {
    return theory(cell, hostZooKeeper);
  }

  static int theory(Cell cell, boolean hostZooKeeper) {
    return hostZooKeeper ? Colocation.theory(cell) : Predictions.tolerance(cell).writesResume();
  }

  /** Kills what runs on the machines of these replicas, and returns the evidence. */
  String kill(List<NodeId> nodes) throws TrialException {
    String servers = ensemble().map(ensemble -> kill(ensemble, nodes.size())).orElse("");
    return Clusters.evidence(Harm.kill(cluster, nodes)) + servers;
  }

  private static String kill(ZooKeeperEnsemble ensemble, int count) {
    List<Integer> victims = ensemble.leaderFirst().stream().limit(count).toList();
    victims.parallelStream().forEach(ensemble::kill);
    return "; ZooKeeper servers killed: " + victims;
  }

  /** Restarts all that are down. ZooKeeper comes first, because a replica needs it to start. */
  void restart(List<NodeId> down) throws StartException, InterruptedException {
    Optional<ZooKeeperEnsemble> ensemble = ensemble();
    if (ensemble.isPresent()) {
      ensemble.get().startStopped();
    }
    Clusters.start(cluster, down);
  }
}
