package io.rvi.bench.experiment.deployment;

import io.rvi.api.LogClient;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Wiring;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Workload;
import io.rvi.bench.trial.LoadTrial;
import io.rvi.bench.trial.LoadedCluster;
import io.rvi.bench.trial.OpenResources;
import io.rvi.bench.trial.TopicClients;
import io.rvi.bench.trial.Topics;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.StartException;
import java.util.Map;

/** A running cluster with its topic, and with its servers and clients placed in zones. */
record ZonedCluster(Cluster cluster, TopicClients clients, Zones zones) {

  /**
   * Adapts a cell's cluster specification to this experiment. Links between remote hosts get no
   * proxies unless a delay is injected.
   */
  static ClusterSpec spec(ClusterSpec own, LoadSpec loadSpec) {
    boolean isReal = own.topology().isRemote() && Loads.delay(loadSpec).isEmpty();
    return own.withWiring(isReal ? own.wiring() : Wiring.PROXIED)
        .withServices(own.services().withServers(Layouts.zooKeeperServers(own.nodes())));
  }

  /**
   * Starts a cluster whose links are not delayed yet.
   *
   * @param held the resources that the caller must close, even if the start fails; this method adds
   *     everything that it opens
   */
  static ZonedCluster start(
      TrialContext context, ClusterSpec own, Cell cell, LoadSpec loadSpec, OpenResources held)
      throws StartException, TrialException, InterruptedException {
    Workload.Layout layout = Layouts.of(loadSpec);
    Cluster cluster = held.add(context.lab().start(spec(own, loadSpec)));
    LogClient first = held.add(cluster.connect("load", Map.of()));
    Topics.create(first, LoadTrial.TOPIC, layout.partitions(), cell.replicas());
    TopicClients clients =
        held.add(
            new TopicClients(
                cluster, first, LoadTrial.TOPIC, layout, cell.recordBytes(), context.seed()));
    return new ZonedCluster(cluster, clients, new Zones(cluster));
  }

  /** Waits until all replicas are in sync, and then evens out the leaders. */
  void level(String when) throws TrialException, InterruptedException {
    LoadedCluster.awaitLevel(cluster, clients.topic(), when);
    clients.spreadLeaders();
  }
}
