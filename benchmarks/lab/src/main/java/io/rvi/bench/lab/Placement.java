package io.rvi.bench.lab;

import io.rvi.api.NodeId;
import io.rvi.bench.host.Party;
import io.rvi.bench.host.Place;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.remote.RemoteHost;
import io.rvi.spi.StartException;
import java.nio.file.Path;
import java.util.List;

/**
 * Assigns each server of a cluster to a host. Node i runs on host i, and coordinators (ZooKeeper
 * servers or Kafka controllers) run on the remaining hosts. If there are too few hosts for the
 * coordinators, the assignment wraps around to the first host.
 *
 * @param places the cluster's directory on each host
 */
public record Placement(List<Place> places, int nodes, Testbed testbed) {
  /**
   * Returns the placement for a cluster. {@code local} is the cluster's directory on this machine.
   */
  public static Placement of(ClusterSpec spec, Place local, Testbed testbed) throws StartException {
    if (!spec.topology().isRemote()) {
      return new Placement(List.of(local), spec.nodes(), testbed);
    }
    List<RemoteHost> hosts = testbed.fleet().hosts();
    if (hosts.size() < spec.nodes()) {
      throw refusal(spec.nodes() + " nodes need as many hosts, not " + hosts.size());
    }
    if (spec.wiring() == Wiring.NAMESPACES || spec.volumes() == Volumes.LOOP_MOUNTS) {
      throw refusal("network namespaces and loop mounts need topology processes");
    }
    // Several labs may use the same hosts, so include the name of this lab's run directory.
    Path path = local.directory();
    String name = path.getName(path.getNameCount() - 2) + "-" + path.getFileName();
    return new Placement(
        hosts.stream().map(host -> host.place().resolve(name)).toList(), spec.nodes(), testbed);
  }

  private static StartException refusal(String why) {
    return new StartException(StartException.Kind.CONFIGURATION, "remote hosts: " + why, null);
  }

  public Place of(Party server) {
    return places.get(index(server));
  }

  /** The position of a server's host among the cluster's hosts. */
  public int index(Party server) {
    int index = Integer.parseInt(server.name().replaceFirst("^\\D+", "")) - 1;
    return server.kind() == Party.Kind.NODE
        ? index % places.size()
        : Fleet.coordinatorHost(index, nodes, places.size());
  }

  public Place of(NodeId node) {
    return of(Party.node(node));
  }

  /** Returns the path of a file or directory inside the cluster's directory on a server's host. */
  public Path path(Party server, String name) {
    return of(server).directory().resolve(name);
  }
}
