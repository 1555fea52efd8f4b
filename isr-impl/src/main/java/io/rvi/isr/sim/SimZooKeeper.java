package io.rvi.isr.sim;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.WriteOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Simulates ZooKeeper as its clients see it. Writes take effect in a single order, but reads may be
 * stale. A write that gets no response may have been applied, may be applied later, or may never be
 * applied. Ephemeral znodes remain for a while after their owner dies. Watches fire once, after a
 * delay.
 */
final class SimZooKeeper {
  private static final int STALE_STATES_MAX = 3;

  private final World world;
  private final SimNetwork network;
  private final Map<NodeId, Member> registrations = new TreeMap<>();
  private final List<Content> partitions = new ArrayList<>();
  private @Nullable NodeId controller;
  private long controllerEpoch;
  private long transactions;
  // The number of restores from a backup. A write that began before a restore is never applied.
  private int restores;
  private int lostAnswerPercent;
  private int stalePercent;
  private Runnable onRegistrations = () -> {};
  private Consumer<SimPartition> onState = partition -> {};

  /** A partition's stored states in order, and the writes that may still be applied. */
  private record Content(
      List<VersionedState> states,
      List<Long> storedMs,
      List<PartitionState> underWay,
      Map<NodeId, OffsetAndEpoch> reports) {}

  SimZooKeeper(World world, SimNetwork network) {
    this.world = world;
    this.network = network;
  }

  void quality(int lostAnswers, int stale) {
    lostAnswerPercent = lostAnswers;
    stalePercent = stale;
  }

  /** Sets the watchers of the registrations and of the partitions' states. */
  void watch(Runnable registrationsChanged, Consumer<SimPartition> stateChanged) {
    onRegistrations = registrationsChanged;
    onState = stateChanged;
  }

  @Nullable NodeId controller() {
    return controller;
  }

  List<Member> registered() {
    return List.copyOf(registrations.values());
  }

  @Nullable Member registration(NodeId node) {
    return registrations.get(node);
  }

  VersionedState state(SimPartition partition) {
    List<VersionedState> states = partitions.get(partition.index()).states;
    return states.get(states.size() - 1);
  }

  /**
   * Returns each node's report of how far its log is committed. The nodes modify the returned map
   * directly.
   */
  Map<NodeId, OffsetAndEpoch> reports(SimPartition partition) {
    return partitions.get(partition.index()).reports;
  }

  /** The stored state, and every state that a pending write may still store. */
  List<PartitionState> possibleStates(SimPartition partition) {
    List<PartitionState> possible = new ArrayList<>(partitions.get(partition.index()).underWay);
    possible.add(state(partition).state());
    return possible;
  }

  /** Adds a partition with the given initial state, without any delay or fault. */
  void create(PartitionState first) {
    List<VersionedState> states = new ArrayList<>();
    states.add(new VersionedState(first, 0));
    partitions.add(
        new Content(states, new ArrayList<>(List.of(0L)), new ArrayList<>(), new TreeMap<>()));
  }

  /**
   * Restores ZooKeeper from a backup taken at a random earlier time. All nodes must be dead,
   * because no session survives the restore.
   */
  void restore(SimRandom random) {
    long backupMs = random.between(0, world.nowMs());
    restores++;
    registrations.clear();
    for (Content content : partitions) {
      content.storedMs.removeIf(storedMs -> storedMs > backupMs);
      content.states.subList(content.storedMs.size(), content.states.size()).clear();
      content.underWay.clear();
      content.reports.clear();
    }
  }

  /** Registers a node in place of any earlier incarnation, and returns the new member. */
  Member register(NodeId node, UUID storageId) {
    Member member = new Member(node, storageId, ++transactions);
    registrations.put(node, member);
    world.note(() -> "zk: registered " + member);
    onRegistrations.run();
    return member;
  }

  /** Ends the session of an incarnation. */
  void expire(Member member) {
    if (member.equals(registrations.get(member.node()))) {
      registrations.remove(member.node());
      world.note(() -> "zk: expired " + member);
      onRegistrations.run();
    }
  }

  /** Makes a node the controller, and returns its epoch. */
  long elect(NodeId node) {
    controller = node;
    controllerEpoch++;
    world.note(() -> "zk: controller is " + node + " with epoch " + controllerEpoch);
    return controllerEpoch;
  }

  void vacate() {
    controller = null;
  }

  /** Reads the state as a client would, so the result may be stale. */
  VersionedState read(SimPartition partition) {
    SimRandom random = world.random();
    List<VersionedState> states = partitions.get(partition.index()).states;
    boolean stale = states.size() > 1 && random.percent(stalePercent);
    int back = stale ? random.below(Math.min(STALE_STATES_MAX, states.size())) : 0;
    return states.get(states.size() - 1 - back);
  }

  /**
   * Performs a node's compare-and-set.
   *
   * @param asController the controller epoch that must still be current, or null for a replica's
   *     write
   */
  void compareAndSet(
      NodeId by,
      SimPartition partition,
      @Nullable Long asController,
      int expectedVersion,
      PartitionState proposed,
      Consumer<WriteOutcome> answer) {
    List<PartitionState> underWay = partitions.get(partition.index()).underWay;
    underWay.add(proposed);
    int began = restores;
    SimRandom random = world.random();
    boolean unheard = network.isCut(SimNetwork.ZOOKEEPER, by) || random.percent(lostAnswerPercent);
    boolean unsaid = network.isCut(by, SimNetwork.ZOOKEEPER) || random.percent(lostAnswerPercent);
    long lateness = random.percent(20) ? random.between(0, 60) : random.between(0, 4);
    if (unsaid) {
      world.after(
          random.between(2, 30),
          () -> {
            underWay.remove(proposed);
            answer.accept(new WriteOutcome.Unknown());
          });
      return;
    }
    if (unheard) {
      // The write may be applied before or after the client stops waiting.
      world.after(lateness, () -> apply(began, partition, asController, expectedVersion, proposed));
      world.after(random.between(0, 30), () -> answer.accept(new WriteOutcome.Unknown()));
      return;
    }
    world.after(
        lateness,
        () -> {
          WriteOutcome outcome = apply(began, partition, asController, expectedVersion, proposed);
          world.after(random.between(0, 4), () -> answer.accept(outcome));
        });
  }

  /** Checks whether a version is still current, with a transaction that changes nothing. */
  void confirm(NodeId by, SimPartition partition, int version, Consumer<Boolean> answer) {
    SimRandom random = world.random();
    boolean lost =
        network.isCut(SimNetwork.ZOOKEEPER, by)
            || network.isCut(by, SimNetwork.ZOOKEEPER)
            || random.percent(lostAnswerPercent);
    world.after(
        random.between(0, 4),
        () -> {
          boolean is = !lost && state(partition).version() == version;
          world.after(random.between(0, 4), () -> answer.accept(is));
        });
  }

  private WriteOutcome apply(
      int began,
      SimPartition partition,
      @Nullable Long asController,
      int expectedVersion,
      PartitionState proposed) {
    if (began != restores) {
      return new WriteOutcome.Unknown();
    }
    partitions.get(partition.index()).underWay.remove(proposed);
    if (asController != null && asController != controllerEpoch) {
      return new WriteOutcome.ControllerMoved();
    }
    VersionedState current = state(partition);
    if (current.version() != expectedVersion) {
      return new WriteOutcome.Rejected(read(partition));
    }
    VersionedState next = new VersionedState(proposed, expectedVersion + 1);
    partitions.get(partition.index()).states.add(next);
    partitions.get(partition.index()).storedMs.add(world.nowMs());
    world.note(() -> "zk: " + partition.id() + " " + describe(next));
    partition.touch();
    partition.invariants().stored(next, proposed.replicas(partition.assigned()));
    onState.accept(partition);
    return new WriteOutcome.Committed(next.version());
  }

  static String describe(VersionedState stored) {
    PartitionState state = stored.state();
    return "state v"
        + stored.version()
        + ": leader "
        + state.leader()
        + " epoch "
        + state.leaderEpoch()
        + " in sync "
        + state.isr()
        + (state.elr().isEmpty() ? "" : " eligible " + state.elr())
        + (state.prefix() == null ? "" : " " + state.prefix())
        + (state.restored() == null ? "" : " restored, rank " + state.restored())
        + " by "
        + state.nonce();
  }
}
