package io.rvi.bench.experiment.tolerance;

import io.rvi.api.NodeId;
import io.rvi.bench.fault.FaultInjector;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ZooKeeperEnsemble;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Predictions;
import io.rvi.bench.trial.Clusters;
import io.rvi.spi.StartException;
import java.util.List;
import java.util.Optional;

/**
 * Simulates failures and restarts of a cluster's machines, where each replica has its own machine.
 *
 * <p>All servers actually run on one host, so any ZooKeeper server can be treated as running on the
 * failed machine. Each machine failure therefore also kills one of the remaining ZooKeeper servers,
 * starting with the ensemble's leader. This is the worst-case placement, regardless of which
 * replicas a trial kills.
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
    return Clusters.evidence(FaultInjector.kill(cluster, nodes)) + servers;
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
