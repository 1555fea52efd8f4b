package io.rvi.bench.model;

import static java.lang.Integer.bitCount;
import static java.lang.Integer.numberOfTrailingZeros;

/**
 * A test oracle for the model, deliberately built in a different way. The model only counts the
 * replicas that have the newest record. This class tracks individual machines, the leader, log
 * offsets, the ISR and the set of eligible replicas. Sets of machines are bit masks.
 */
final class SimulatedCluster {
  private static final int NOBODY = -1;

  final int machines;

  private final int replicas;
  private final int full;
  private final int zooKeeper;
  private final int write;
  private final int election;
  private final long[] logEnd;

  private int up;
  private int wiped;
  private int leader;
  private int isr;
  private int eligible;

  /** Replicas that have restarted and not yet registered with ZooKeeper again. */
  private int unregistered;

  private long acknowledged;
  private boolean accepted;

  private SimulatedCluster(int replicas, int full, int zooKeeper, int write, int election) {
    this.machines = bitCount(replicas | zooKeeper);
    this.replicas = replicas;
    this.full = full;
    this.zooKeeper = zooKeeper;
    this.write = write;
    this.election = election;
    this.logEnd = new long[machines];
    this.up = first(machines);
    this.isr = replicas;
    react();
  }

  static SimulatedCluster isr(int replicas, int minInSync, int servers, boolean isColocated) {
    int zooKeeper = isColocated ? first(servers) : first(servers) << replicas;
    return new SimulatedCluster(first(replicas), first(replicas), zooKeeper, minInSync, 0);
  }

  static SimulatedCluster quorums(int replicas, int witnesses, int write, int election) {
    return new SimulatedCluster(first(replicas), first(replicas - witnesses), 0, write, election);
  }

  boolean hasZooKeeper() {
    return zooKeeper != 0;
  }

  boolean isUp(int machine) {
    return has(up, machine);
  }

  boolean isWiped(int machine) {
    return has(wiped, machine);
  }

  boolean acceptsWrites() {
    return accepted;
  }

  boolean hasLostRecords() {
    return (full & ~wiped) == 0 || holders() == 0;
  }

  void fail(int machine) {
    up &= ~(1 << machine);
    restartReplica(machine);
  }

  /**
   * Kills a replica's process and restarts it at once. A ZooKeeper server on the same machine keeps
   * running.
   */
  void restartReplica(int machine) {
    unregistered |= 1 << machine;
    leader = leader == machine ? NOBODY : leader;
    react();
  }

  void loseDisk(int machine) {
    wiped |= full & (1 << machine);
    logEnd[machine] = 0;
    fail(machine);
  }

  void repair(int machine) {
    if (isWiped(machine) && (up & full) == 0) {
      return; // No replica that stores records is running, so the wiped disk cannot be rebuilt.
    }
    wiped &= ~(1 << machine);
    up |= 1 << machine;
    react();
  }

  private void react() {
    int running = up & replicas;
    boolean isCoordinated = zooKeeper == 0 || 2 * bitCount(up & zooKeeper) > bitCount(zooKeeper);
    if (zooKeeper == 0) {
      boolean canElect = bitCount(running) >= election && (running & holders()) != 0;
      if (leader == NOBODY && canElect && (up & full) != 0) {
        leader = numberOfTrailingZeros(up & full);
      }
      accepted = leader != NOBODY && bitCount(running) >= write;
    } else {
      if (isCoordinated) {
        updateIsr(running);
      }
      accepted = leader != NOBODY && (isr & unregistered) == 0 && bitCount(isr) >= write;
    }
    // The leader of a majority protocol steps down when it loses its quorum. A leader whose write
    // quorum is smaller than its election quorum stays in place, so the running replicas can still
    // catch up.
    if (isCoordinated
        && leader != NOBODY
        && bitCount(running) >= (write < election ? 0 : election)) {
      extend(running, acknowledged);
    }
    if (accepted) {
      acknowledged++;
      extend(zooKeeper == 0 ? running : isr, acknowledged);
    }
  }

  private void updateIsr(int running) {
    unregistered &= ~up;
    int electable = (isr | eligible) & holders();
    if (leader == NOBODY && (electable & up) != 0) {
      leader = numberOfTrailingZeros(electable & up);
    }
    isr = leader == NOBODY ? 0 : running;
    eligible = bitCount(isr) < write ? electable & ~isr : 0;
  }

  private int holders() {
    int holders = 0;
    for (int i = 0; i < machines; i++) {
      holders |= logEnd[i] == acknowledged ? 1 << i : 0;
    }
    return holders & replicas;
  }

  private void extend(int logs, long end) {
    for (int i = 0; i < machines; i++) {
      if (has(logs, i)) {
        logEnd[i] = Math.max(logEnd[i], end);
      }
    }
  }

  private static boolean has(int set, int machine) {
    return (set >> machine & 1) == 1;
  }

  private static int first(int count) {
    return (1 << count) - 1;
  }
}
