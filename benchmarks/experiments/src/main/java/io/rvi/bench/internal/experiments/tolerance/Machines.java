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
 * <p>All servers really share one host, so any ZooKeeper server can represent the one on a given
 * machine. Each machine failure therefore also kills a ZooKeeper server while any is left, starting
 * with the ensemble's leader. That is the worst placement, whichever replicas a trial kills.
 *
 * @param hostZooKeeper whether the machines also run ZooKeeper; if not, ZooKeeper never fails
 */
public record Machines(Cluster cluster, boolean hostZooKeeper) {
  private Optional<ZooKeeperEnsemble> ensemble() {
    return cluster.zooKeeper().filter(unused -> hostZooKeeper);
  }

  /** Returns how many failures of these machines a cell tolerates in theory. */
  int theory(Cell cell) {
    return theory(cell, hostZooKeeper);
  }

  static int theory(Cell cell, boolean hostZooKeeper) {
    return hostZooKeeper ? Colocation.theory(cell) : Predictions.tolerance(cell).writesResume();
  }

  /** Kills the servers on the machines of these replicas, and returns evidence that they died. */
  String kill(List<NodeId> nodes) throws TrialException {
    String servers = ensemble().map(ensemble -> kill(ensemble, nodes.size())).orElse("");
    return Clusters.evidence(Harm.kill(cluster, nodes)) + servers;
  }

  private static String kill(ZooKeeperEnsemble ensemble, int count) {
    List<Integer> victims = ensemble.leaderFirst().stream().limit(count).toList();
    victims.parallelStream().forEach(ensemble::kill);
    return "; ZooKeeper servers killed: " + victims;
  }

  /**
   * Restarts all servers that are down. ZooKeeper comes first, because a replica needs it to start.
   */
  void restart(List<NodeId> down) throws StartException, InterruptedException {
    Optional<ZooKeeperEnsemble> ensemble = ensemble();
    if (ensemble.isPresent()) {
      ensemble.get().startStopped();
    }
    Clusters.start(cluster, down);
  }
}
