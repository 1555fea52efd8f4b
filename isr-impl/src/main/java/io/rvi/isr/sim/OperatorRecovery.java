package io.rvi.isr.sim;

import io.rvi.isr.protocol.CommonPrefix;
import io.rvi.isr.protocol.IsrState;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.replica.ReplicaEvent;
import io.rvi.isr.protocol.replica.ReplicaStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Simulates an operator who recovers an offline partition once or twice by enabling unclean
 * elections, and afterwards disables them again. A minority of the nodes, called <em>late</em>
 * nodes, miss the recovery and return with records that the recovery discarded. The other nodes
 * must keep the recovered log and accept writes, no matter when the late nodes return or die, and
 * no matter how the other nodes restart.
 *
 * <p>In a further recovery no node is late, and the most complete log must survive (G20).
 */
final class OperatorRecovery {
  private static final int RESTARTS_MAX = 5;
  private static final long RESTARTS_MS = 400;
  private static final long DOWN_MAX_MS = 60;
  private static final long OFFLINE_MAX_MS = 300;
  private static final Comparator<SimDisk> COMPLETENESS =
      Comparator.<SimDisk>comparingLong(disk -> disk.end() == 0 ? -1 : disk.last().epoch())
          .thenComparingLong(SimDisk::end);

  private final SimCluster cluster;
  private final SimPartition partition;
  private final Consumer<Supplier<String>> await;
  private final World world;
  private final SimRandom random;
  private final List<SimNode> healthy;
  private final List<SimNode> late = new ArrayList<>();

  // Whether an elected replica, which compares the replicas' logs before it leads, was ever allowed
  // to choose a late node's log. Choosing that log brings the lost records back.
  private boolean mayReadmit;

  /**
   * Prepares the recovery.
   *
   * @param await runs the cluster until the supplier returns an empty string, which means that
   *     there is nothing left to wait for. Fails the simulation run if that does not happen
   */
  OperatorRecovery(SimCluster cluster, SimPartition partition, Consumer<Supplier<String>> await) {
    this.cluster = cluster;
    this.partition = partition;
    this.await = await;
    world = cluster.world();
    random = world.random();
    healthy = new ArrayList<>(cluster.nodes());
  }

  /** Runs the recovery. All replicas must be in sync beforehand, and the clients stopped. */
  void run() {
    int lateMax = (partition.present().size() - 1) / 2;
    if (lateMax == 0) {
      return;
    }
    do {
      cluster.allowUncleanElections(false);
      restartHealthy();
      loseRecords(1 + random.below(lateMax - late.size()));
      cluster.allowUncleanElections(true);
      restartHealthy();
    } while (late.size() < lateMax && random.percent(70));
    if (random.percent(30)) {
      write();
    }
    SimDisk recovered = leader().disk().copy(false);

    cluster.allowUncleanElections(false);
    restartAtRandom();
    late.stream().filter(node -> !isReadmitted(node) && random.percent(50)).forEach(cluster::kill);
    await.accept(this::outOfSync);
    write();
    checkKept("G8 NoGlobalLoss", recovered);

    for (SimNode node : late) {
      if (!isReadmitted(node)) {
        cluster.kill(node);
        node.wipe(random);
        node.spare();
        cluster.restart(node);
      }
    }
  }

  /**
   * Restores every node from a copy that is older than ZooKeeper's state, and recovers the
   * partition with all nodes. All replicas must be in sync beforehand, and the clients stopped.
   */
  void runWithAllNodes() {
    if (partition.present().size() == 1) {
      return;
    }
    cluster.allowUncleanElections(false);
    restartHealthy();
    restoreOldCopies();
    if (random.percent(50)) {
      // The replicas pass leadership on while the partition is offline, which changes who is
      // electable when the recovery begins.
      shuffled().forEach(cluster::restart);
      world.runUntil(world.nowMs() + random.between(1, OFFLINE_MAX_MS), cluster::check);
      healthy.forEach(cluster::stop);
    }
    SimReplica best =
        partition.present().stream()
            .max(Comparator.comparing(SimReplica::disk, COMPLETENESS))
            .orElseThrow();
    SimDisk expected = best.disk().copy(false);

    cluster.allowUncleanElections(true);
    startTogether(random.percent(70) ? best.node() : shuffled().get(0));
    await.accept(this::outOfSync);
    checkKept("G20 MostCompleteLog", expected);

    cluster.allowUncleanElections(false);
    restartHealthy();
    write();
    checkKept("G8 NoGlobalLoss", expected);
  }

  /** Leaves all nodes stopped, with logs that lack the stored prefix and end in various epochs. */
  private void restoreOldCopies() {
    Map<SimNode, List<SimDisk>> copies = new HashMap<>();
    for (SimNode node : shuffled()) {
      if (random.percent(70)) {
        restart(leader().node());
        write();
      }
      copies.put(node, node.copyStorage(false));
    }
    write();
    long end = leader().disk().end();
    // Each change of the ISR stores the prefix. The ISR may shrink to any size.
    List<SimReplica> followers = new ArrayList<>(partition.present());
    followers.remove(leader());
    for (int i = random.below(followers.size()); i >= 0; i--) {
      cluster.stop(followers.remove(random.below(followers.size())).node());
    }
    await.accept(() -> isStored(end) ? "" : obstacle("an old prefix"));
    if (random.percent(50)) {
      healthy.forEach(cluster::restart);
      await.accept(this::outOfSync);
    }
    int powerLossPercent = random.percent(50) ? 0 : 60;
    for (SimNode node : healthy) {
      cluster.stop(node);
      node.restoreStorage(Objects.requireNonNull(copies.get(node)));
      if (random.percent(powerLossPercent)) {
        node.losePower(random, true);
      }
    }
    partition.invariants().givenUp();
  }

  private boolean isStored(long end) {
    CommonPrefix prefix = partition.stored().state().prefix();
    return prefix != null && prefix.end() >= end;
  }

  /** Starts all nodes. One of them is slow, but starts while an election still waits for it. */
  private void startTogether(SimNode slow) {
    shuffled().stream().filter(node -> node != slow).forEach(cluster::restart);
    long delayMs = random.percent(70) ? cluster.config().times().recoveryWaitMs() / 2 : 0;
    world.runUntil(world.nowMs() + delayMs, cluster::check);
    cluster.restart(slow);
  }

  private List<SimNode> shuffled() {
    List<SimNode> nodes = new ArrayList<>();
    healthy.forEach(node -> nodes.add(random.below(nodes.size() + 1), node));
    return nodes;
  }

  private void restart(SimNode node) {
    cluster.stop(node);
    cluster.restart(node);
    await.accept(this::outOfSync);
  }

  /**
   * Stops the cluster and rolls most nodes back. Only {@code keepers} nodes keep the newest
   * records, and they become late nodes.
   */
  private void loseRecords(int keepers) {
    if (random.percent(70)) {
      write(); // The late nodes' extra records then belong to an epoch that all logs have.
    }
    List<List<SimDisk>> copies = healthy.stream().map(node -> node.copyStorage(false)).toList();
    write();
    for (int i = 0; i < keepers; i++) {
      List<SimNode> replicas = healthyReplicas().stream().map(SimReplica::node).toList();
      SimNode keeper = replicas.get(random.below(replicas.size()));
      world.note(() -> keeper.id() + " misses the recovery");
      late.add(keeper);
      keeper.holdGivenUpRecords();
      cluster.stop(keeper);
    }
    boolean powerLoss = random.percent(50);
    for (int i = 0; i < healthy.size(); i++) {
      SimNode node = healthy.get(i);
      if (!late.contains(node)) {
        cluster.kill(node);
        node.restoreStorage(copies.get(i));
        if (powerLoss) {
          node.losePower(random, true);
        }
      }
    }
    healthy.removeAll(late);
    partition.invariants().givenUp();
  }

  private void restartHealthy() {
    healthy.forEach(cluster::stop);
    healthy.forEach(cluster::restart);
    await.accept(this::outOfSync);
  }

  /** Restarts every node at least once, so that unclean elections end up disabled on all nodes. */
  private void restartAtRandom() {
    if (random.percent(50)) {
      healthy.forEach(cluster::stop);
    }
    long spanMs = random.between(1, RESTARTS_MS);
    for (SimNode node : cluster.nodes()) {
      for (int i = random.below(RESTARTS_MAX); i >= 0; i--) {
        world.after(random.between(0, spanMs), () -> bounce(node));
      }
    }
    world.runUntil(world.nowMs() + spanMs + DOWN_MAX_MS + random.between(1, 100), this::watch);
    // One more election takes place while the late nodes are in whatever state they have reached.
    cluster.kill(healthy.get(random.below(healthy.size())));
    healthy.forEach(cluster::restart);
  }

  private void bounce(SimNode node) {
    if (!node.isAlive()) {
      cluster.restart(node);
      return;
    }
    if (random.percent(50)) {
      cluster.kill(node);
    } else {
      node.receive(new ReplicaEvent.ShutdownStarted());
      cluster.stop(node);
    }
    world.after(random.between(1, DOWN_MAX_MS), () -> cluster.restart(node));
  }

  private void watch() {
    cluster.check();
    PartitionState state = partition.stored().state();
    SimNode leader = cluster.node(state.leader());
    mayReadmit |=
        (state.prefix() == null && state.electable().count() == 1)
            || (leader.isAlive() && leader.config().uncleanElection());
    if (!mayReadmit && late.contains(leader) && !leader.isKeptDown()) {
      // The leader is a late node. Kill it at the worst moment, before the other nodes have copied
      // its records.
      leader.keepDown();
      world.after(random.between(0, 15), () -> cluster.kill(leader));
    }
  }

  private boolean isReadmitted(SimNode node) {
    return mayReadmit
        && partition.stored().state().electable().anyMatch(one -> one.node().equals(node.id()));
  }

  /** Appends at least one batch, and waits until every healthy replica knows it to be committed. */
  private void write() {
    long before = partition.acknowledgements();
    cluster.clients().begin();
    await.accept(() -> partition.acknowledgements() > before ? "" : obstacle("no writes"));
    cluster.clients().stop();
    await.accept(() -> cluster.clients().hasOpen() ? obstacle("open batches") : outOfSync());
  }

  private String outOfSync() {
    SimReplica leader = partition.leader();
    IsrState isr = leader == null ? null : leader.isrState();
    if (leader == null || !(isr instanceof IsrState.Committed)) {
      return obstacle("no settled leader");
    }
    for (SimReplica replica : healthyReplicas()) {
      ReplicaStatus status = replica.status();
      if (status == null
          || status.highWatermark() != leader.disk().end()
          || isr.committed().stream().noneMatch(replica.node().self()::sameStorage)) {
        return obstacle(replica + " is out of sync");
      }
    }
    return "";
  }

  private String obstacle(String what) {
    return what + " in an operator's recovery: " + SimZooKeeper.describe(partition.stored());
  }

  private void checkKept(String invariant, SimDisk recovered) {
    SimDisk now = leader().disk();
    long end = recovered.end();
    if (now.end() < end || now.prefixHash(end) != recovered.prefixHash(end)) {
      throw new InvariantViolation(invariant, "the log " + recovered + " has become " + now);
    }
  }

  private List<SimReplica> healthyReplicas() {
    return partition.present().stream().filter(one -> !late.contains(one.node())).toList();
  }

  private SimReplica leader() {
    return Objects.requireNonNull(partition.leader(), "awaited");
  }
}
