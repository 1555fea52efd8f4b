package io.rvi.bench.lab;

import io.rvi.bench.host.Party;
import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The specification of one ZooKeeper server.
 *
 * @param id the server's id in the ensemble, 1 or more
 * @param client the client address
 * @param members all servers of the ensemble, ordered by id
 * @param tickMs ZooKeeper's {@code tickTime}
 * @param syncLimit how many ticks to wait for an unresponsive member
 */
public record ZooKeeperSpec(
    int id, Endpoint client, List<Member> members, int tickMs, int syncLimit, Path dataDir) {
  private static final int UNMANAGED_SYNC_LIMIT_MS = 2_000;

  public ZooKeeperSpec {
    members = List.copyOf(members);
  }

  /**
   * Creates the spec of a server that a user starts, with a default sync limit. The limit normally
   * follows the cluster's {@code failureDetection} setting, which is unknown for such a server.
   */
  public ZooKeeperSpec(int id, Endpoint client, List<Member> members, int tickMs, Path dataDir) {
    this(id, client, members, tickMs, SyncLimit.ticks(UNMANAGED_SYNC_LIMIT_MS, tickMs), dataDir);
  }

  /**
   * Creates the specs for all servers of an ensemble. Their directories are not created.
   *
   * @param servers the number of servers; a single server is standalone and has no member list
   */
  public static List<ZooKeeperSpec> ensemble(
      int servers, int tickMs, int syncLimit, Placement placement, Addresses addresses)
      throws StartException {
    List<Member> members = new ArrayList<>();
    for (int id = 1; servers > 1 && id <= servers; id++) {
      Party party = Party.zooKeeper(id);
      members.add(new Member(addresses.take(party), addresses.take(party)));
    }
    List<ZooKeeperSpec> ensemble = new ArrayList<>();
    for (int id = 1; id <= servers; id++) {
      ensemble.add(
          new ZooKeeperSpec(
              id,
              addresses.take(Party.zooKeeper(id)),
              members,
              tickMs,
              syncLimit,
              placement.path(Party.zooKeeper(id), "zk" + id)));
    }
    return ensemble;
  }

  /** Returns the server's name in logs and on disk. */
  public String name() {
    return "zk" + id;
  }

  /**
   * The addresses at which the other members of the ensemble reach a server.
   *
   * @param quorum the address that followers connect to
   * @param election the address for leader election
   */
  record Member(Endpoint quorum, Endpoint election) {}
}
