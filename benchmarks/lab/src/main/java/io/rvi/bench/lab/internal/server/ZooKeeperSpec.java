package io.rvi.bench.lab.internal.server;

import io.rvi.bench.lab.Party;
import io.rvi.bench.lab.internal.Addresses;
import io.rvi.bench.lab.internal.Placement;
import io.rvi.bench.lab.internal.backend.SyncLimit;
import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * One ZooKeeper server.
 *
 * @param id its number in the ensemble, 1 or more
 * @param client where it serves clients
 * @param members all servers of the ensemble, in the order of their ids
 * @param tickMs its tick
 * @param syncLimit the ticks that it waits for a silent member
 */
public record ZooKeeperSpec(
    int id, Endpoint client, List<Member> members, int tickMs, int syncLimit, Path dataDir) {
  private static final int UNMANAGED_SYNC_LIMIT_MS = 2_000;

  public ZooKeeperSpec {
    members = List.copyOf(members);
  }

  /** A server that a user starts, which knows no cluster's {@code failureDetection}. */
  public ZooKeeperSpec(int id, Endpoint client, List<Member> members, int tickMs, Path dataDir) {
    this(id, client, members, tickMs, SyncLimit.ticks(UNMANAGED_SYNC_LIMIT_MS, tickMs), dataDir);
  }

  /**
   * The servers of one ensemble.
   *
   * @param servers how many; a single one has no members to agree with
   * @param tickMs the tick of each
   * @param syncLimit the ticks that each waits for a silent member
   * @param placement where each has a directory of its own, not created here
   * @param addresses where their addresses come from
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

  /** Its name in logs and on disk. */
  public String name() {
    return "zk" + id;
  }

  /**
   * A server as the others of the ensemble reach it.
   *
   * @param quorum where it serves followers
   * @param election where it takes part in elections
   */
  record Member(Endpoint quorum, Endpoint election) {}
}
