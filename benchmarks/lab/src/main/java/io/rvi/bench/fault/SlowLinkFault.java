package io.rvi.bench.fault;

import io.rvi.api.NodeId;
import io.rvi.bench.host.Party;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Links;
import io.rvi.bench.lab.Wiring;
import io.rvi.bench.link.LinkShape;
import io.rvi.bench.os.LabException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Delays or throttles the links between some nodes and all other nodes, in both directions. */
record SlowLinkFault(FaultTarget aim, LinkShape shape) implements Fault {
  @Override
  public String name() {
    return "slow-link";
  }

  @Override
  public Optional<String> unavailable(ClusterSpec spec) {
    return spec.wiring() == Wiring.NAMESPACES
        ? Optional.of("network namespaces cannot add delay; start the cluster with links")
        : PartitionFault.unavailable(name(), 2, spec);
  }

  @Override
  public Injected inject(FaultContext scene) {
    return of(name(), scene.cluster(), aim.resolve(scene), shape);
  }

  static Injected of(String name, Cluster cluster, List<NodeId> slow, LinkShape shape) {
    Links links = cluster.links().orElseThrow(() -> new LabException("the cluster has no links"));
    Set<CutLinks.OneWay> ways = new LinkedHashSet<>();
    for (NodeId a : slow) {
      for (NodeId b : cluster.nodes()) {
        if (!a.equals(b)) {
          ways.add(new CutLinks.OneWay(Party.node(a), Party.node(b)));
          ways.add(new CutLinks.OneWay(Party.node(b), Party.node(a)));
        }
      }
    }
    Map<CutLinks.OneWay, Long> before = new LinkedHashMap<>();
    ways.forEach(way -> before.put(way, delayed(links, way)));
    ways.forEach(way -> links.shape(way.from(), way.to(), shape));
    return new Injected() {
      @Override
      public String what() {
        return name + " " + slow + " " + shape.delay();
      }

      @Override
      public FaultEvidence landed() {
        long bytes = 0;
        Set<Party> untouched = new LinkedHashSet<>();
        slow.forEach(node -> untouched.add(Party.node(node)));
        Set<Party> unheard = new LinkedHashSet<>(untouched);
        for (CutLinks.OneWay way : ways) {
          long more = delayed(links, way) - Objects.requireNonNull(before.get(way));
          bytes += more;
          if (more > 0) {
            untouched.remove(way.to());
            unheard.remove(way.from());
          }
        }
        // Require delayed traffic to and from each slowed node, rather than on every link, because
        // followers do not talk to each other.
        boolean isEach = untouched.isEmpty() && unheard.isEmpty();
        return new FaultEvidence(
            isEach,
            bytes
                + " bytes were delayed"
                + (isEach ? "" : ", but none to " + untouched + " and none from " + unheard));
      }

      @Override
      public void heal() {
        ways.forEach(way -> links.shape(way.from(), way.to(), LinkShape.PLAIN));
      }
    };
  }

  private static long delayed(Links links, CutLinks.OneWay way) {
    return links.traffic(way.from(), way.to()).delayedBytes();
  }
}
