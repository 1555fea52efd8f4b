package io.rvi.isr.sim;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Effects;
import io.rvi.isr.protocol.IsrState;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.ReplicaEffect;
import io.rvi.isr.protocol.TruncationStrategy;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.replica.ReplicaCore;
import io.rvi.isr.protocol.replica.ReplicaEvent;
import io.rvi.isr.protocol.replica.ReplicaStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A partition's replica on a node. It runs the production state machine, and executes its effects
 * in the simulated world in the order that {@link Effects} requires.
 */
final class SimReplica implements ReplicaView {
  private final SimNode node;
  private final SimPartition partition;
  private final SimCluster cluster;
  private final World world;
  private final SimDisk disk;

  // The state machine, which is lost when the process dies. Null if the node is dead or does not
  // host the partition.
  private @Nullable ReplicaCore core;
  // The registration that the replica believes its node has. It is out of date until the replica
  // handles the Registered event.
  private @Nullable Member actingAs;
  // The partition state that the node read from ZooKeeper at startup. No later read returns an
  // older state.
  private @Nullable VersionedState registeredUnder;
  private Effects effects = new Effects();
  private ArrayDeque<ReplicaEvent> inbox = new ArrayDeque<>();
  private boolean turnPlanned;
  // Increases whenever the node's process dies or the replica is deleted.
  private int life;
  // The high watermark at the end of the last turn. A turn handles all queued events and executes
  // their effects.
  private long highWatermark;
  // Whether anything that an invariant covers may have changed since the last check.
  private boolean changed;
  // The version of the partition state, and the registered nodes, at the time when the replica last
  // reported how far its log is committed.
  private int reportedVersion;
  private List<Member> reportedLive = List.of();

  SimReplica(SimNode node, SimPartition partition, SimCluster cluster) {
    this.node = node;
    this.partition = partition;
    this.cluster = cluster;
    world = cluster.world();
    disk = new SimDisk(node.storageId());
  }

  SimNode node() {
    return node;
  }

  SimPartition partition() {
    return partition;
  }

  @Override
  public NodeId id() {
    return node.id();
  }

  @Override
  public SimDisk disk() {
    return disk;
  }

  @Override
  public Member actingAs() {
    return Objects.requireNonNull(actingAs, "not started");
  }

  @Override
  public @Nullable ReplicaStatus status() {
    return core == null ? null : core.status();
  }

  @Override
  public @Nullable IsrState isrState() {
    return core == null ? null : core.isrState();
  }

  List<OffsetAndEpoch> epochs() {
    return core == null ? List.of() : core.epochs();
  }

  /** Whether the replica is running and has no queued events. */
  boolean isIdle() {
    return core != null && inbox.isEmpty();
  }

  /** Marks the replica for the next check of the invariants. */
  void touch() {
    changed = true;
    partition.touch();
  }

  /** Checks this replica's invariants, if anything may have changed since the last check. */
  void check() {
    if (changed) {
      changed = false;
      partition.invariants().checkNode(this);
    }
  }

  void readAtRegistration() {
    registeredUnder = partition.stored();
  }

  /**
   * Starts the replica. This happens when the node's process starts, or when a running node creates
   * the replica's log.
   */
  void start(Member registered, ReplicaConfig config, boolean inDoubt) {
    actingAs = registered;
    core =
        new ReplicaCore(
            registered, partition.id(), cluster.topicId(), disk.recover(config), config);
    world.note(() -> this + " starts as " + registered + " with " + disk);
    effects.clear();
    highWatermark = core.status().highWatermark();
    core.start(node.clockMs(), effects);
    core.settle(node.clockMs(), effects);
    carryOut();
    if (inDoubt) {
      receive(new ReplicaEvent.Restarted());
    }
    List<NodeId> nodes = cluster.nodes().stream().map(SimNode::id).toList();
    receive(
        new ReplicaEvent.StateSeen(
            Objects.requireNonNull(registeredUnder), partition.assigned(), nodes));
  }

  /** Deletes the replica after a reassignment. Its unanswered requests fail. */
  private void remove(long epoch) {
    world.note(() -> this + " is deleted");
    disk.remove(epoch);
    die();
    cluster.gone(this);
  }

  /** Whether the node is running and hosts this replica. */
  boolean isRunning() {
    return core != null;
  }

  /** Discards the state in memory, because the process has died or the replica was deleted. */
  void die() {
    life++;
    core = null;
    effects = new Effects();
    inbox = new ArrayDeque<>();
    turnPlanned = false;
    highWatermark = 0;
    touch();
  }

  /** Flushes the disk before a graceful stop. */
  void close() {
    disk.close(highWatermark);
    touch();
  }

  void receive(ReplicaEvent event) {
    if (core == null && event instanceof ReplicaEvent.MetadataReceived received) {
      comeBack(received.metadata());
    }
    if (core == null) {
      return;
    }
    inbox.add(event);
    if (!turnPlanned) {
      turnPlanned = true;
      int born = life;
      long delay = world.random().percent(25) ? world.random().between(0, 2) : 0;
      world.after(delay, () -> turn(born));
    }
  }

  /**
   * Queues a request to delete old records. The request does not wake the replica, which handles it
   * together with the next event.
   */
  void expire(long before) {
    if (core != null) {
      inbox.add(new ReplicaEvent.RecordsExpired(before));
    }
  }

  /**
   * Lets the node read the partition state directly from ZooKeeper, in case the controller cannot
   * reach the node (R22).
   */
  void readStoredState() {
    long epoch = core == null ? -1 : core.status().leaderEpoch();
    boolean compares = core != null && core.obstacle() != null;
    if ((epoch >= partition.stored().state().leaderEpoch() && !compares)
        || !node.isAlive()
        || node.isPaused()
        || cluster.network().isCut(SimNetwork.ZOOKEEPER, id())) {
      return;
    }
    SimZooKeeper zooKeeper = cluster.zooKeeper();
    Metadata metadata =
        Metadata.ofStored(
            partition.id(),
            zooKeeper.read(partition),
            partition.assigned(),
            zooKeeper.registered(),
            node.self());
    if (metadata != null) {
      receive(new ReplicaEvent.MetadataReceived(metadata));
    }
  }

  /**
   * Reads each node's report of how far its log is committed. If the partition state or the
   * registered nodes have changed, also stores this replica's report (R26). If unclean elections
   * are enabled, committed records may be lost, so the replica erases all reports instead of
   * storing one, as a real node does.
   */
  void exchangeReports() {
    if (core == null || node.isPaused() || cluster.network().isCut(id(), SimNetwork.ZOOKEEPER)) {
      return;
    }
    Map<NodeId, OffsetAndEpoch> reports = cluster.zooKeeper().reports(partition);
    core.commitsReported(Map.copyOf(reports));
    List<Member> live = cluster.zooKeeper().registered();
    if (reportedVersion != partition.stored().version() || !reportedLive.equals(live)) {
      reportedVersion = partition.stored().version();
      reportedLive = live;
      if (node.config().uncleanElection()) {
        reports.clear();
      } else {
        reports.put(id(), core.committed());
      }
      partition.invariants().reported(id(), disk, core.committed().offset());
    }
  }

  /** Creates the replica if the metadata assigns it to this incarnation of the node. */
  private void comeBack(Metadata metadata) {
    Member self = node.registeredAs();
    if (self != null
        && self.incarnation() == metadata.incarnation()
        && metadata.replicas().contains(id())) {
      disk.host();
      start(self, node.config(), !metadata.isNewTo(self));
      cluster.simController().look(this);
    }
  }

  private void turn(int born) {
    if (born != life || core == null) {
      return;
    }
    if (node.isPaused()) {
      world.after(node.pauseLeftMs(), () -> turn(born));
      return;
    }
    turnPlanned = false;
    effects.clear();
    long now = node.clockMs();
    List<ReplicaEvent> later = new ArrayList<>();
    while (!inbox.isEmpty()) {
      ReplicaEvent event = inbox.poll();
      if (!(event instanceof ReplicaEvent.Tick)) {
        world.note(() -> this + " <- " + event);
      }
      if (event instanceof ReplicaEvent.Registered registered) {
        actingAs = registered.self();
      }
      if (core.isRemoved() && event instanceof ReplicaEvent.MetadataReceived) {
        later.add(event);
      } else {
        core.handle(event, now, effects);
      }
    }
    core.settle(now, effects);
    carryOut();
    highWatermark = core == null ? 0 : core.status().highWatermark();
    disk.committed(highWatermark);
    if (node.isAlive()) {
      later.forEach(this::receive);
    }
  }

  private void carryOut() {
    int all = effects.persist().size() + effects.send().size() + effects.acknowledge().size();
    int budget = node.isDying() ? world.random().below(all + 1) : all;
    touch();
    Effects doing = effects;
    for (ReplicaEffect.Persist effect : doing.persist()) {
      if (budget-- > 0) {
        persist(effect);
      }
    }
    checkCuts(doing);
    if (budget >= 0) {
      // Check the invariants before sending, because the messages may refer to records that this
      // turn has just committed.
      check();
    }
    for (ReplicaEffect.Send effect : doing.send()) {
      if (budget-- > 0) {
        world.note(() -> this + " -> " + effect);
        cluster.send(this, effect);
      }
    }
    ReplicaEffect.@Nullable Removed gone = null;
    for (ReplicaEffect.Acknowledge effect : doing.acknowledge()) {
      if (budget-- > 0) {
        world.note(() -> this + " -> " + effect);
        cluster.acknowledge(this, effect);
        if (effect instanceof ReplicaEffect.Removed removed) {
          gone = removed;
        }
      }
    }
    if (gone != null) {
      remove(gone.epoch());
    }
    if (node.isDying()) {
      cluster.kill(node);
    }
  }

  /**
   * Checks that the epoch history matches the disk, and that each truncation agrees with the loss
   * of committed records that the replica reported.
   */
  private void checkCuts(Effects doing) {
    if (doing.persist().isEmpty() || core == null || node.isDying()) {
      return;
    }
    EpochInvariant.checkLastEpoch(id(), core.epochs(), disk);
    for (ReplicaEffect.Persist effect : doing.persist()) {
      if (effect instanceof ReplicaEffect.TruncateTo cut) {
        ReplicaEffect.CommittedRecordsLost lost = null;
        for (ReplicaEffect.Acknowledge told : doing.acknowledge()) {
          lost = told instanceof ReplicaEffect.CommittedRecordsLost records ? records : lost;
        }
        partition.invariants().cut(id(), cut.offset(), highWatermark, lost);
      }
    }
  }

  private void persist(ReplicaEffect.Persist effect) {
    if (effect instanceof ReplicaEffect.Append append) {
      SimBatch batch = ((SimBatch) append.batch()).at(append.baseOffset(), append.epoch());
      world.note(() -> this + " appends " + batch);
      disk.append(batch);
      partition.invariants().appended(id(), disk);
    } else if (effect instanceof ReplicaEffect.TruncateTo cut) {
      world.note(() -> this + " cuts at " + cut.offset() + " " + disk);
      if (cluster.config().truncation() == TruncationStrategy.LEADER_EPOCH) {
        Invariants.checkCutPoint(id(), cut.offset(), disk);
      }
      disk.truncateTo(cut.offset());
    } else if (effect instanceof ReplicaEffect.DeleteBefore old) {
      world.note(() -> this + " deletes what is before " + old.offset());
      partition.noteDeleted(disk, old.offset());
      disk.deleteBefore(old.offset());
    } else if (effect instanceof ReplicaEffect.RestartAt restart) {
      long offset = restart.position().offset();
      world.note(() -> this + " begins anew at " + offset + ", after " + disk);
      disk.restartAt(offset, partition.deletedBefore(restart.position()));
    } else if (effect instanceof ReplicaEffect.CheckpointHighWatermark checkpoint) {
      world.note(() -> this + " checkpoints high watermark " + checkpoint.highWatermark());
      disk.checkpoint(checkpoint.highWatermark());
    } else {
      force(effect);
    }
  }

  /** Runs an fsync outside the event loop. It covers only what was written when it began. */
  private void force(ReplicaEffect.Persist effect) {
    int born = life;
    long takesMs = world.random().between(0, 4);
    if (effect instanceof ReplicaEffect.Flush flush) {
      int cuts = disk.cuts();
      world.after(
          takesMs,
          () -> {
            if (born == life) {
              disk.forced(flush.upTo(), cuts);
              touch();
              receive(new ReplicaEvent.Flushed(flush.upTo(), flush.generation()));
            }
          });
    } else if (effect instanceof ReplicaEffect.PersistAcceptedEpoch accepted) {
      boolean early = world.random().percent(50);
      if (early) {
        // Sometimes store the epoch at once, so that it may or may not survive a crash that happens
        // before the completion event.
        disk.persistAcceptedEpoch(accepted.epoch());
      }
      world.after(
          takesMs,
          () -> {
            if (born == life) {
              disk.persistAcceptedEpoch(accepted.epoch());
              receive(new ReplicaEvent.AcceptedEpochDurable(accepted.epoch()));
            }
          });
    } else if (effect instanceof ReplicaEffect.PersistEpochStart start) {
      world.after(
          takesMs,
          () -> {
            if (born == life) {
              disk.persistEpochStart(new OffsetAndEpoch(start.startOffset(), start.epoch()));
              receive(new ReplicaEvent.EpochStartDurable(start.epoch()));
            }
          });
    }
  }

  @Override
  public String toString() {
    return id() + (partition.index() == 0 ? "" : "/" + partition.index());
  }
}
