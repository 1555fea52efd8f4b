package io.rvi.isr.sim;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.controller.ControllerConfig;
import io.rvi.isr.protocol.controller.ControllerCore;
import io.rvi.isr.protocol.controller.ControllerEvent;
import io.rvi.isr.protocol.replica.ReplicaEvent;
import io.rvi.isr.protocol.replica.ReplicaStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A node with its own clock, a process that can die, and storage that outlives the process. It
 * hosts a replica of each partition, and a controller that may become active.
 */
final class SimNode {
  private static final long CLOCK_SKEW_MAX_MS = 1_000_000;

  private static final int READ_STATE_PERCENT = 20;

  private final NodeId id;
  private final SimCluster cluster;
  private final World world;
  private final List<SimReplica> replicas = new ArrayList<>();
  private final long clockOffsetMs;
  private final long clockRatePermille;
  private UUID storageId;
  private boolean lostData;
  private boolean keptDown;
  private boolean holdsGivenUpRecords;

  // The in-memory state of the process. It is lost when the process dies.
  private @Nullable ControllerCore controller;
  private @Nullable Member self;
  private @Nullable ReplicaConfig config;
  private final ArrayDeque<ControllerEvent> postponed = new ArrayDeque<>();
  private boolean dying;
  // The generation number of the node's process. It keeps an event that was meant for one process
  // from reaching the next.
  private int life;
  private long pausedUntilMs;
  private long controllerEpoch;

  SimNode(NodeId id, SimCluster cluster) {
    this.id = id;
    this.cluster = cluster;
    world = cluster.world();
    SimRandom random = world.random();
    storageId = SimDisk.uuid(random);
    clockOffsetMs = random.between(0, CLOCK_SKEW_MAX_MS);
    clockRatePermille = random.between(980, 1020);
  }

  NodeId id() {
    return id;
  }

  UUID storageId() {
    return storageId;
  }

  int life() {
    return life;
  }

  void host(SimReplica replica) {
    replicas.add(replica);
  }

  boolean isAlive() {
    return self != null;
  }

  Member self() {
    return Objects.requireNonNull(self, "not registered");
  }

  /** The settings that the latest process started with. */
  ReplicaConfig config() {
    return Objects.requireNonNull(config, "not started");
  }

  @Nullable Member registeredAs() {
    return self;
  }

  @Nullable ControllerCore controller() {
    return controller;
  }

  long controllerEpoch() {
    return controllerEpoch;
  }

  /**
   * Simulates a power loss, which may discard the unflushed tail of each log. Also replaces the
   * storage id if {@code losesIdentity} is true.
   */
  void losePower(SimRandom random, boolean losesIdentity) {
    lostData |= losesIdentity;
    storageId = losesIdentity ? SimDisk.uuid(random) : storageId;
    for (SimReplica replica : replicas) {
      replica.disk().losePower(random, storageId);
      replica.touch();
      world.note(() -> replica + " keeps " + replica.disk());
    }
  }

  /** Discards fsynced records at the end of each log, without changing the storage id. */
  void loseTails(SimRandom random) {
    lostData = true;
    for (SimReplica replica : replicas) {
      replica.disk().loseTail(random);
      replica.touch();
      world.note(() -> replica + " is damaged and keeps " + replica.disk());
    }
  }

  /** A copy of each replica's disk, as it is now or as it was before the topic existed. */
  List<SimDisk> copyStorage(boolean beforeTopic) {
    return replicas.stream().map(replica -> replica.disk().copy(beforeTopic)).toList();
  }

  void restoreStorage(List<SimDisk> copy) {
    lostData = true;
    storageId = copy.get(0).storageId();
    for (int i = 0; i < replicas.size(); i++) {
      SimReplica replica = replicas.get(i);
      replica.disk().restore(copy.get(i));
      replica.touch();
      world.note(() -> replica + " is rolled back to " + replica.disk());
    }
  }

  /** Whether this node's storage has ever lost data that the node had acknowledged. */
  boolean hasLostData() {
    return lostData;
  }

  /** Prevents a dead node from being restarted until {@linkplain #spare spare} is called. */
  void keepDown() {
    keptDown = true;
  }

  boolean isKeptDown() {
    return keptDown;
  }

  /**
   * Marks this node as holding committed records that the other nodes lose in a recovery by unclean
   * election.
   */
  void holdGivenUpRecords() {
    holdsGivenUpRecords = true;
  }

  /**
   * Whether this node holds committed records that the other nodes lost in a recovery by unclean
   * election. If so, its replicas may halt rather than truncate (R4).
   */
  boolean holdsGivenUpRecords() {
    return holdsGivenUpRecords;
  }

  boolean hasHalted() {
    return replicas.stream()
        .map(SimReplica::status)
        .anyMatch(status -> status != null && status.role() == ReplicaStatus.Role.HALTED);
  }

  boolean isDamaged() {
    return replicas.stream().anyMatch(replica -> replica.disk().isDamaged());
  }

  /** Replaces the node's storage with an empty one. */
  void wipe(SimRandom random) {
    holdsGivenUpRecords = false;
    lostData = true;
    storageId = SimDisk.uuid(random);
    for (SimReplica replica : replicas) {
      replica.disk().wipe(storageId);
      replica.touch();
    }
  }

  long clockMs() {
    return clockOffsetMs + world.nowMs() * clockRatePermille / 1_000;
  }

  /** Starts the node's process. The node must already be registered in ZooKeeper. */
  void start(Member registered, ReplicaConfig config, ControllerConfig controllerConfig) {
    self = registered;
    this.config = config;
    controller = new ControllerCore(controllerConfig, List.of()); // No topics are ever created.
    int born = life;
    for (SimReplica replica : replicas) {
      replica.readAtRegistration();
      if (replica.disk().hosts()) {
        replica.start(registered, config, born > 0);
      }
      cluster.simController().look(replica);
    }
    world.after(1, () -> tick(born, config.tickMs()));
  }

  private void tick(int born, long tickMs) {
    if (born == life && self != null) {
      replicas.forEach(SimReplica::exchangeReports);
      receive(new ReplicaEvent.Tick());
      if (world.random().percent(READ_STATE_PERCENT)) {
        replicas.forEach(SimReplica::readStoredState);
      }
      cluster.simController().receive(this, new ControllerEvent.Tick());
      world.after(tickMs + world.random().between(0, 2), () -> tick(born, tickMs));
    }
  }

  /** Kills the process immediately. */
  void die() {
    life++;
    controller = null;
    self = null;
    controllerEpoch = 0;
    postponed.clear();
    dying = false;
    pausedUntilMs = 0;
    replicas.forEach(SimReplica::die);
  }

  /** Flushes the disks before a graceful stop. */
  void close() {
    replicas.forEach(SimReplica::close);
  }

  /**
   * Makes the process die the next time one of its replicas executes effects, after a random number
   * of those effects.
   */
  void dieSoon() {
    dying = true;
  }

  boolean isDying() {
    return dying;
  }

  void pause(long forMs) {
    pausedUntilMs = world.nowMs() + forMs;
  }

  /** Cancels any pending pause or death, and allows restarts again. */
  void spare() {
    keptDown = false;
    pausedUntilMs = 0;
    dying = false;
  }

  long pauseLeftMs() {
    return Math.max(0, pausedUntilMs - world.nowMs());
  }

  /** The events that this node's controller will receive when the pause ends. */
  ArrayDeque<ControllerEvent> postponed() {
    return postponed;
  }

  boolean isPaused() {
    return world.nowMs() < pausedUntilMs;
  }

  /**
   * Switches the node to the incarnation of its new ZooKeeper session, and informs its replicas.
   */
  void registeredAgain(Member member) {
    self = member;
    receive(new ReplicaEvent.Registered(member));
  }

  void becomeController(long epoch) {
    controllerEpoch = epoch;
  }

  /** Delivers an event to all replicas of this node. */
  void receive(ReplicaEvent event) {
    for (SimReplica replica : replicas) {
      replica.receive(event);
    }
  }
}
