package io.rvi.isr.sim;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.IsrState;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.ReplicaEffect;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.replica.ReplicaStatus;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the protocol's invariants, numbered as in {@code isr-impl/README.md}, from the view of an
 * omniscient observer. The observer remembers every acknowledged record, and the longest prefix
 * that any leader has ever considered committed.
 */
final class Invariants {
  private final boolean cleanMode;
  private final boolean countsDurable;
  private final int required;

  // The committed prefix, stored as one hash per offset. Each hash covers the log up to that
  // offset. The prefix only grows.
  private long[] committedHashes = new long[32];
  private long committedEnd;
  // Every (producer, sequence) that is committed.
  private final Set<Long> committedRecords = new HashSet<>();
  // For each (epoch, offset) at which a batch was ever appended, the hash of the log up to and
  // including that batch.
  private final Map<Long, Long> appended = new HashMap<>();
  private final Map<Long, Member> leaders = new HashMap<>();
  private long acknowledgedEnd;
  private long lastControllerEpoch;
  // The acknowledged records. They are tracked only if unclean elections are enabled, in order to
  // count the lost records.
  private final Set<Long> acknowledgedRecords = new HashSet<>();
  private @Nullable PartitionState lastStored;
  private long uncleanElections;
  private boolean givenUp;

  Invariants(boolean cleanMode, boolean countsDurable, int required) {
    this.required = required;
    this.cleanMode = cleanMode;
    this.countsDurable = countsDurable;
  }

  long committedEnd() {
    return committedEnd;
  }

  long acknowledgedEnd() {
    return acknowledgedEnd;
  }

  /** Records the partition's initial state. */
  void created(PartitionState state) {
    lastStored = state;
  }

  /** Records a state restored from a backup. Later epochs may then be reused by other leaders. */
  void restored(PartitionState state) {
    lastStored = state;
    lastControllerEpoch = state.controllerEpoch();
    leaders.keySet().removeIf(epoch -> epoch > state.leaderEpoch());
  }

  /** Treats the first records of a log as committed from the start. */
  void begin(SimDisk disk, long committed) {
    extendCommitted(disk, committed);
  }

  /** Checks a record that was just appended: G2 and G3. */
  void appended(NodeId node, SimDisk disk) {
    SimBatch last = disk.last();
    long key = (last.epoch() << 32) | last.baseOffset();
    long hash = disk.prefixHash(disk.end());
    Long before = appended.putIfAbsent(key, hash);
    if (before != null && before != hash) {
      throw new InvariantViolation(
          "G2 EpochOffsetUniqueness / G3 LogMatching",
          node + " holds at " + last + " another log than was appended there before: " + disk);
    }
  }

  /**
   * Checks a truncation of the log (G11). If unclean elections are enabled, the replica must report
   * which committed records were lost.
   *
   * @param to the new log end
   * @param highWatermark the high watermark before the truncation
   * @param lost the records that the replica reported as lost, or null
   */
  void cut(
      NodeId node, long to, long highWatermark, ReplicaEffect.@Nullable CommittedRecordsLost lost) {
    boolean isReported =
        !cleanMode && lost != null && lost.fromOffset() == to && lost.toOffset() >= highWatermark;
    if (to < highWatermark && !isReported) {
      throw new InvariantViolation(
          "G11 NoTruncationBelowHighWatermark",
          node + " cuts at " + to + ", its high watermark is " + highWatermark + ", says " + lost);
    }
  }

  /** Checks that a truncation does not split a batch, since no other log has half a batch (G3). */
  static void checkCutPoint(NodeId node, long to, SimDisk disk) {
    if (!disk.isBatchEnd(to)) {
      throw new InvariantViolation(
          "G3 LogMatching", node + " cuts inside a batch, at " + to + ": " + disk);
    }
  }

  /** Records and checks the acknowledgement of a batch (G7). */
  void acknowledged(SimBatch batch, long offset) {
    if (!cleanMode) {
      for (int i = 0; i < batch.count(); i++) {
        acknowledgedRecords.add(batch.record(i));
      }
      return;
    }
    for (int i = 0; i < batch.count(); i++) {
      long record = batch.record(i);
      boolean there = offset + i < committedEnd && committedRecords.contains(record);
      if (!there) {
        throw new InvariantViolation(
            "G7 AckedDurability", batch + " acknowledged at " + offset + " but not committed");
      }
    }
    acknowledgedEnd = Math.max(acknowledgedEnd, offset + batch.count());
  }

  /** Checks a write of the partition's state: G15, G16. */
  void stored(VersionedState stored, Collection<NodeId> assigned) {
    PartitionState state = stored.state();
    for (Member member : state.isr()) {
      if (!assigned.contains(member.node())) {
        throw new InvariantViolation("G15 IsrInAssignment", state.isr() + " in " + assigned);
      }
    }
    if (state.controllerEpoch() < lastControllerEpoch) {
      throw new InvariantViolation(
          "G16 ControllerFencing",
          "epoch " + state.controllerEpoch() + " wrote after " + lastControllerEpoch);
    }
    lastControllerEpoch = state.controllerEpoch();
    if (lastStored != null && isUnclean(lastStored, state)) {
      if (cleanMode) {
        throw new InvariantViolation(
            "G6 LeaderCompleteness", state.leaderMember() + " elected from " + lastStored);
      }
      uncleanElections++;
    }
    lastStored = state;
  }

  private static boolean isUnclean(PartitionState before, PartitionState after) {
    Member leader = after.leaderMember();
    // A replica that was not electable (in neither the ISR nor the ELR) may become leader after the
    // replicas have compared their logs, or after ZooKeeper was restored from a backup. That does
    // not count as an unclean election, and is checked by G4 or G9 instead.
    return after.restored() == null
        && before.electable().noneMatch(leader::sameStorage)
        && !after.elr().contains(before.leaderMember());
  }

  /**
   * Records that an operator has accepted a loss. Records may then be lost without an unclean
   * election.
   */
  void givenUp() {
    givenUp = true;
  }

  long uncleanElections() {
    return uncleanElections;
  }

  /**
   * Counts the acknowledged records that are missing from the final log (G8). Records may be lost
   * only after an unclean election, or if an operator has given them up.
   */
  long countLost(NodeId node, SimDisk disk) {
    Set<Long> lost = new HashSet<>(acknowledgedRecords);
    Set<Long> found = new HashSet<>();
    for (SimBatch batch : disk.batches()) {
      for (int i = 0; i < batch.count(); i++) {
        lost.remove(batch.record(i));
        if (!found.add(batch.record(i))) {
          throw new InvariantViolation("G13 NoDuplicates", batch + " is twice in " + disk);
        }
      }
    }
    if (!lost.isEmpty() && uncleanElections == 0 && !givenUp) {
      throw new InvariantViolation(
          "G8 NoGlobalLoss", lost.size() + " acknowledged records are lost at " + node);
    }
    return lost.size();
  }

  /** Checks invariants G1, G9, G10 and G14 on one node after it has handled its events. */
  void checkNode(ReplicaView node) {
    ReplicaStatus status = node.status();
    if (status == null || status.role() == ReplicaStatus.Role.HALTED) {
      return;
    }
    SimDisk disk = node.disk();
    boolean ordered =
        status.highWatermark() <= status.logEnd()
            && status.durableOffset() <= status.logEnd()
            && status.logEnd() == disk.end();
    if (!ordered) {
      throw new InvariantViolation("G10 Order", node.id() + " " + status + " on " + disk.end());
    }
    boolean leads =
        status.role() == ReplicaStatus.Role.LEADER
            || status.role() == ReplicaStatus.Role.STARTING_LEADER;
    if (leads) {
      Member before = leaders.putIfAbsent(status.leaderEpoch(), node.actingAs());
      if (before != null && !before.equals(node.actingAs())) {
        throw new InvariantViolation(
            "G1 ElectionSafety",
            before + " and " + node.actingAs() + " lead epoch " + status.leaderEpoch());
      }
      if (cleanMode && status.highWatermark() > committedEnd && status.inSync().size() < required) {
        throw new InvariantViolation("G14 MinInSync", node.id() + " commits with " + status);
      }
      if (cleanMode) {
        extendCommitted(disk, status.highWatermark());
      }
    }
    if (cleanMode) {
      checkCommittedPrefix(node.id(), disk, status.highWatermark());
    }
  }

  /** Checks that a replica reports only committed records that it holds: G9. */
  void reported(NodeId node, SimDisk disk, long end) {
    if (cleanMode) {
      checkCommittedPrefix(node, disk, end);
    }
  }

  /** Whether a disk holds all records before an offset, and all of those records are committed. */
  boolean isCommitted(SimDisk disk, long offset) {
    return offset <= Math.min(committedEnd, disk.end())
        && disk.prefixHash(offset) == committedHash(offset);
  }

  private void checkCommittedPrefix(NodeId node, SimDisk disk, long highWatermark) {
    if (!isCommitted(disk, highWatermark)) {
      throw new InvariantViolation(
          "G9 HighWatermarkSafety",
          node
              + " calls its first "
              + highWatermark
              + " records committed, "
              + committedEnd
              + " are: "
              + disk);
    }
  }

  private long committedHash(long offset) {
    return offset == 0 ? 0 : committedHashes[(int) offset - 1];
  }

  private void extendCommitted(SimDisk disk, long highWatermark) {
    if (highWatermark <= committedEnd) {
      return;
    }
    if (disk.prefixHash(committedEnd) != committedHash(committedEnd)) {
      throw new InvariantViolation(
          "G6 LeaderCompleteness", "a leader commits beside " + committedEnd + ": " + disk);
    }
    while (committedHashes.length < highWatermark) {
      committedHashes = Arrays.copyOf(committedHashes, 2 * committedHashes.length);
    }
    for (long offset = committedEnd; offset < highWatermark; offset++) {
      committedHashes[(int) offset] = disk.prefixHash(offset + 1);
    }
    for (SimBatch batch : disk.batches()) {
      for (int i = 0; i < batch.count(); i++) {
        long offset = batch.baseOffset() + i;
        boolean isNew = offset >= committedEnd && offset < highWatermark;
        if (isNew && !committedRecords.add(batch.record(i))) {
          throw new InvariantViolation("G13 NoDuplicates", batch + " is committed twice");
        }
      }
    }
    committedEnd = highWatermark;
  }

  /**
   * Checks the stored ISR against the disks: G4, G5, and G6 for the electable replicas.
   *
   * @param nodes all replicas, in order of node id
   */
  void checkStored(VersionedState stored, List<? extends ReplicaView> nodes) {
    PartitionState state = stored.state();
    if (!cleanMode) {
      return;
    }
    checkHoldCommitted(state.isr(), "in sync", nodes);
    checkHoldCommitted(state.elr(), "eligible", nodes);
    for (int i = 0; i < nodes.size(); i++) {
      ReplicaView node = nodes.get(i);
      IsrState isr = node.isrState();
      // A leader that has not learned the stored ISR yet must still wait for all members of that
      // ISR.
      if (isr != null
          && isr.stored().version() != stored.version()
          && isr.stored().state().leaderEpoch() == state.leaderEpoch()) {
        checkSuperset(node.id(), isr, state);
      }
    }
  }

  private static void checkSuperset(NodeId node, IsrState isr, PartitionState state) {
    List<Member> maximal = isr.maximal();
    for (Member member : state.isr()) {
      Member known = PartitionState.find(maximal, member.node());
      boolean waitsFor = known != null && known.sameStorage(member);
      if (!waitsFor && maximal.stream().noneMatch(member::sameStorage)) {
        throw new InvariantViolation(
            "G5 ReplicationQuorumSuperset",
            node + " waits for " + maximal + ", stored in sync " + state.isr());
      }
    }
  }

  private void checkHoldCommitted(
      List<Member> members, String as, List<? extends ReplicaView> nodes) {
    for (Member member : members) {
      ReplicaView node = nodes.get(member.node().value() - 1);
      SimDisk disk = node.disk();
      disk.checkRepaired(countsDurable);
      if (disk.storageId().equals(member.storageId()) && !disk.isDamaged()) {
        long counted = countsDurable ? disk.durableEnd() : disk.end();
        boolean holds =
            counted >= committedEnd && disk.prefixHash(committedEnd) == committedHash(committedEnd);
        if (!holds) {
          throw new InvariantViolation(
              "G4 IsrCompleteness",
              member
                  + " is "
                  + as
                  + " but lacks committed records: "
                  + committedEnd
                  + " are committed, it holds "
                  + counted
                  + ": "
                  + disk);
        }
      }
    }
  }

  /** Checks the response to a read (G12). */
  void read(long highWatermark, long mustCover, boolean linearizable) {
    if (!cleanMode) {
      return;
    }
    if (highWatermark > committedEnd) {
      throw new InvariantViolation(
          "G12 Reads", "read up to " + highWatermark + ", committed " + committedEnd);
    }
    if (linearizable && highWatermark < mustCover) {
      throw new InvariantViolation(
          "G12 Reads",
          "linearizable read up to "
              + highWatermark
              + " though "
              + mustCover
              + " was acknowledged before it began");
    }
  }
}
