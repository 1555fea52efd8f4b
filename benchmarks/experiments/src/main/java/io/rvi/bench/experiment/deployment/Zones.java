package io.rvi.bench.experiment.deployment;

import io.rvi.api.NodeId;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.fault.Combined;
import io.rvi.bench.fault.FaultEvidence;
import io.rvi.bench.fault.FaultInjector;
import io.rvi.bench.fault.Injected;
import io.rvi.bench.host.Party;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.Links;
import io.rvi.bench.lab.ZooKeeperEnsemble;
import io.rvi.bench.link.Delay;
import io.rvi.bench.link.LinkShape;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.trial.TopicClients;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Places the servers and clients of a cluster in three zones. Nodes, ZooKeeper servers, producers
 * and consumers are each assigned to the zones round robin. Traffic can be delayed, counted or cut
 * off only on links that run through the harness's proxies.
 */
final class Zones {
  private final Cluster cluster;
  private final Map<Party, Integer> zones = new LinkedHashMap<>();

  Zones(Cluster cluster) {
    this.cluster = cluster;
    cluster.nodes().forEach(node -> zones.put(Party.node(node), Layouts.zone(node.value())));
    int servers = cluster.zooKeeper().map(ZooKeeperEnsemble::servers).orElse(0);
    IntStream.rangeClosed(1, servers)
        .forEach(id -> zones.put(Party.zooKeeper(id), Layouts.zone(id)));
    List<Party> clients =
        cluster.links().stream()
            .flatMap(links -> links.parties().stream())
            .filter(party -> party.kind() == Party.Kind.CLIENT)
            .toList();
    spread(clients.stream().filter(one -> TopicClients.isConsumer(one.name())).toList());
    spread(clients.stream().filter(one -> !TopicClients.isConsumer(one.name())).toList());
  }

  private void spread(List<Party> clients) {
    for (int i = 0; i < clients.size(); i++) {
      zones.put(clients.get(i), i % Math.min(Layouts.ZONES, cluster.nodes().size()) + 1);
    }
  }

  /** Delays everything that crosses a zone boundary. */
  void delay(Delay oneWay) {
    Links links = cluster.links().orElseThrow();
    crossings().forEach(way -> links.shape(way.from, way.to, LinkShape.delayed(oneWay)));
  }

  /** Returns the bytes that servers have sent to servers in other zones. */
  long serverBytes() {
    return bytes(way -> !way.hasClient());
  }

  /** Returns the bytes sent between clients and nodes in different zones. */
  long clientBytes() {
    return bytes(Way::hasClient);
  }

  private long bytes(Predicate<Way> which) {
    return crossings()
        .filter(which)
        .mapToLong(
            way ->
                cluster
                    .links()
                    .map(links -> links.traffic(way.from, way.to).passedBytes())
                    .orElse(0L))
        .sum();
  }

  private Stream<Way> crossings() {
    return zones.keySet().stream()
        .flatMap(from -> zones.keySet().stream().map(to -> new Way(from, to)))
        .filter(way -> !Objects.equals(zones.get(way.from), zones.get(way.to)));
  }

  /**
   * Returns the zones with the most nodes, each as a list of its nodes, in the order of the given
   * nodes.
   */
  static List<List<NodeId>> fullest(List<NodeId> nodes) {
    List<List<NodeId>> all = Groups.by(nodes, node -> Layouts.zone(node.value()));
    int most = all.stream().mapToInt(List::size).max().orElse(0);
    return all.stream().filter(zone -> zone.size() == most).toList();
  }

  /**
   * Silences the nodes and ZooKeeper servers of a zone. They are paused rather than cut off,
   * because ZooKeeper's servers reach each other without proxies.
   */
  Injected lose(List<NodeId> zone) {
    Injected silent = FaultInjector.pause(cluster, zone);
    for (NodeId node : zone) {
      if (zones.containsKey(Party.zooKeeper(node.value()))) {
        silent = new Combined(silent, pause(cluster.zooKeeper().orElseThrow(), node.value()));
      }
    }
    return silent;
  }

  private static Injected pause(ZooKeeperEnsemble ensemble, int server) {
    ensemble.pause(server);
    return new Injected() {
      @Override
      public String what() {
        return "pause " + Party.zooKeeper(server);
      }

      @Override
      public FaultEvidence landed() {
        return new FaultEvidence(
            ensemble.isPaused(server), "checked the process state of zk" + server);
      }

      @Override
      public void heal() {
        ensemble.resume(server);
      }
    };
  }

  private record Way(Party from, Party to) {
    boolean hasClient() {
      return from.kind() == Party.Kind.CLIENT || to.kind() == Party.Kind.CLIENT;
    }
  }
}
