package io.rvi.bench.lab.contract;

import io.rvi.api.NodeId;
import io.rvi.bench.host.Party;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Links;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.Wiring;
import io.rvi.bench.link.CutStyle;
import io.rvi.bench.link.Delay;
import io.rvi.bench.link.Firewall;
import io.rvi.bench.link.LinkShape;
import io.rvi.contract.hooks.LinkedCluster;
import io.rvi.spi.StartException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Creates clusters of processes for the contract tests, also with a proxy on each link. */
final class LinkedLabClusters extends LabClusters implements LinkedCluster.Factory {
  LinkedLabClusters(String backend, Path base) {
    super(backend, Topology.PROCESSES, base);
  }

  @Override
  public LinkedCluster createLinked(int nodes, Map<String, String> overrides)
      throws StartException {
    // The tests slow down the links of one leader.
    Map<String, String> settings = new HashMap<>(overrides);
    settings.put("leader.imbalance.check.interval", "0ms");
    return start(nodes, settings, Wiring.PROXIED, Proxied::new);
  }

  private static final class Proxied extends LabCluster implements LinkedCluster {
    private final Links links;

    Proxied(Lab lab, Cluster cluster) {
      super(lab, cluster);
      this.links = cluster.links().orElseThrow();
    }

    @Override
    public void limit(NodeId from, NodeId to, long bytesPerSecond) {
      links.shape(Party.node(from), Party.node(to), new LinkShape(Delay.NONE, bytesPerSecond));
    }

    @Override
    public void limit(String clientId, NodeId to, long bytesPerSecond) {
      links.shape(
          Party.client(clientId), Party.node(to), new LinkShape(Delay.NONE, bytesPerSecond));
    }

    @Override
    public long carried(NodeId from, NodeId to) {
      return links.traffic(Party.node(from), Party.node(to)).passedBytes();
    }

    @Override
    public long carried(String clientId, NodeId to) {
      return links.traffic(Party.client(clientId), Party.node(to)).passedBytes();
    }

    @Override
    public void stall(NodeId one, NodeId other) {
      links.link(Party.node(one), Party.node(other)).ifPresent(Firewall::discardAfterClose);
      links.cut(Party.node(one), Party.node(other), CutStyle.SILENCE);
    }

    @Override
    public void loseConnections(NodeId one, NodeId other) {
      forget(Party.node(one), Party.node(other));
      forget(Party.node(other), Party.node(one));
    }

    @Override
    public void loseConnections(String clientId) {
      nodes().forEach(node -> forget(Party.client(clientId), Party.node(node)));
    }

    private void forget(Party dialer, Party target) {
      links.link(dialer, target).ifPresent(link -> Firewall.forget(link, any -> true));
    }

    @Override
    public long connectionsOpened(String clientId, NodeId to) {
      return Firewall.accepted(links.link(Party.client(clientId), Party.node(to)).orElseThrow());
    }

    @Override
    public void repair(NodeId one, NodeId other) {
      links.heal(Party.node(one), Party.node(other));
    }
  }
}
