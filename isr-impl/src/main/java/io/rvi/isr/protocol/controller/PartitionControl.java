package io.rvi.isr.protocol.controller;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.CommonPrefix;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.Placement;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.WriteOutcome;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The active controller's view of one partition, including pending changes and writes. */
final class PartitionControl {
  private static final int REQUEST_IDS_KEPT = 1_000;
  private static final int REQUEST_IDS_STORED = 8;

  private final TopicPartition partition;
  private final UUID topicId;
  private final List<NodeId> created;
  // The newest state known to have been stored; null until the first read.
  private @Nullable VersionedState current;
  // The write in flight, if any.
  private @Nullable Write write;
  // The metadata last sent to each node.
  private final Map<NodeId, Sent> sent = new HashMap<>();
  // The requested leader and placement, which are not stored yet.
  private @Nullable NodeId wantedLeader;
  private @Nullable Placement wantedPlacement;
  // Recent reassignment request ids, in order of first arrival. Only the latest request is carried
  // out.
  private final Set<Long> requestIds = new LinkedHashSet<>();
  private long latestRequestId;
  // The earliest times for retrying a write and for reading the state again.
  private long retryAtMs;
  private long readAtMs;
  // Whether a state newer than `current` is known to be stored but has not been read yet.
  private boolean mustRead;
  // Whether `current` may be stale and should be read again.
  private boolean doubted;
  // Whether the outcome of the last write is unknown.
  private boolean unsure;
  // For each node with unacknowledged metadata, the time since which it has been silent.
  private final Map<NodeId, Long> silentSinceMs = new HashMap<>();
  // When the unclean election began waiting for absent replicas.
  private @Nullable Long awaitingSinceMs;

  // When the controller began waiting for a running eligible replica to rejoin the ISR. Reset
  // whenever the state changes.
  private @Nullable Long excludedSinceMs;
  // Whether the leader is known to have written the current state, because the previous state had
  // the same leader epoch.
  private boolean leaderWrote;

  // The last replacement of a leader that seemed cut off, if any.
  private @Nullable Replacement replacement;

  /**
   * A replacement of a leader that seemed to be cut off.
   *
   * @param epoch the epoch of the replaced leader
   * @param committed the end of the stored {@code CommonPrefix} at the time of the replacement
   * @param repeats how many replacements in a row had not helped before this one
   */
  private record Replacement(long epoch, long committed, long atMs, int repeats) {}

  /** A compare-and-set in flight. */
  record Write(int expectedVersion, PartitionState state) {}

  private record Sent(long incarnation, int version, long sentMs, boolean acknowledged) {}

  PartitionControl(TopicPartition partition, UUID topicId, List<NodeId> created) {
    this.partition = partition;
    this.topicId = topicId;
    this.created = List.copyOf(created);
  }

  TopicPartition partition() {
    return partition;
  }

  /** All assigned nodes, including incoming and outgoing ones, preferred leader first. */
  List<NodeId> replicas() {
    return current == null ? created : current.state().replicas(created);
  }

  /** The nodes that hold the partition once any reassignment has completed. */
  List<NodeId> target() {
    Placement placement = current == null ? null : current.state().placement();
    return placement == null ? created : placement.target();
  }

  @Nullable VersionedState current() {
    return current;
  }

  @Nullable Write write() {
    return write;
  }

  void begin(Write begun) {
    write = begun;
  }

  @Nullable NodeId wantedLeader() {
    return wantedLeader;
  }

  void wantLeader(@Nullable NodeId node) {
    wantedLeader = node;
  }

  @Nullable Placement wantedPlacement() {
    return wantedPlacement;
  }

  /**
   * Schedules a write that stores the target of the latest reassignment request, together with the
   * ids of recent requests.
   */
  void wantTarget(List<NodeId> target) {
    int earlier = Math.max(0, requestIds.size() - REQUEST_IDS_STORED);
    wantedPlacement = new Placement(target, List.of(), requestIds.stream().skip(earlier).toList());
  }

  void wantNoTarget() {
    wantedPlacement = null;
  }

  /**
   * Records a reassignment request, which may be a retry. Returns false if a newer request has
   * superseded it.
   */
  boolean isLatestRequest(long requestId) {
    Placement stored = current == null ? null : current.state().placement();
    if (requestIds.isEmpty() && stored != null) {
      stored.wishes().forEach(this::remember); // Add the requests that earlier controllers saw.
    }
    remember(requestId);
    return requestId == latestRequestId;
  }

  private void remember(long requestId) {
    if (requestIds.add(requestId)) {
      latestRequestId = requestId;
    }
    if (requestIds.size() > REQUEST_IDS_KEPT) {
      requestIds.remove(requestIds.iterator().next());
    }
  }

  /**
   * Whether a write is in flight or has an unknown outcome, so that the stored state may differ
   * from the cached one.
   */
  boolean isUnsure() {
    return unsure || write != null;
  }

  /** Whether the partition may be written now. */
  boolean isIdle(long nowMs) {
    return current != null && write == null && !mustRead && nowMs >= retryAtMs;
  }

  /**
   * Adopts a state that was read or written, if it is newer than the known one.
   *
   * @return whether the state was adopted
   */
  boolean observe(VersionedState state) {
    boolean newer =
        state.state().topicId().equals(topicId)
            && (current == null || state.version() > current.version());
    if (newer) {
      unsure = false;
      leaderWrote = current != null && current.state().leaderEpoch() == state.state().leaderEpoch();
      current = state;
      awaitingSinceMs = null;
      excludedSinceMs = null;
      mustRead = false;
    }
    return newer;
  }

  /** Applies the outcome of the write in flight. */
  void answered(WriteOutcome outcome, long nowMs, long retryMs) {
    Write ended = write;
    write = null;
    unsure = false;
    if (outcome instanceof WriteOutcome.Committed committed && ended != null) {
      observe(new VersionedState(ended.state(), committed.version()));
    } else if (outcome instanceof WriteOutcome.Rejected rejected && ended != null) {
      if (rejected.current() != null) {
        observe(rejected.current());
      }
      // A newer version is stored. Read it, unless the controller has already seen it.
      mustRead = current == null || current.version() <= ended.expectedVersion();
    } else {
      // The outcome is unknown, unless a newer state has already been seen. The next write expects
      // the same version, so at most one of the two writes can succeed.
      unsure = ended != null && current != null && current.version() <= ended.expectedVersion();
      retryAtMs = nowMs + retryMs;
    }
  }

  /**
   * Schedules a read of the state after an election chose no leader. The cached ISR may be stale,
   * because leaders change the ISR without the controller.
   */
  void doubt() {
    doubted = true;
  }

  /** Whether to read the state now. A true result defers the next read by {@code retryMs}. */
  boolean shouldRead(long nowMs, long retryMs) {
    boolean due = (mustRead || doubted || current == null) && nowMs >= readAtMs;
    if (due) {
      doubted = false;
      readAtMs = nowMs + retryMs;
    }
    return due;
  }

  /** Whether to send, or resend, the current state to this incarnation of a node now. */
  boolean shouldSend(Member node, long nowMs, long retryMs) {
    if (current == null) {
      return false;
    }
    Sent last = sent.get(node.node());
    if (last == null || last.incarnation != node.incarnation()) {
      return true;
    }
    boolean timedOut = !last.acknowledged && nowMs - last.sentMs >= retryMs;
    return timedOut || last.version < current.version();
  }

  void noteSent(Member node, long nowMs) {
    if (current != null) {
      Sent now = new Sent(node.incarnation(), current.version(), nowMs, false);
      Sent before = sent.put(node.node(), now);
      if (before == null || before.incarnation != node.incarnation() || hasResponded(node.node())) {
        silentSinceMs.put(node.node(), nowMs);
      }
    }
  }

  void acknowledged(ControllerEvent.MetadataAcknowledged acknowledged) {
    silentSinceMs.remove(acknowledged.node());
    Sent last = sent.get(acknowledged.node());
    if (last != null
        && last.incarnation == acknowledged.incarnation()
        && last.version == acknowledged.version()) {
      sent.put(acknowledged.node(), new Sent(last.incarnation, last.version, last.sentMs, true));
    }
  }

  boolean hasResponded(NodeId node) {
    return sent.containsKey(node) && !silentSinceMs.containsKey(node);
  }

  /**
   * Whether a node had left metadata unacknowledged for at least two retry intervals when the
   * controller last sent metadata to it.
   */
  boolean isUnreachable(NodeId node, long retryMs) {
    Sent last = sent.get(node);
    Long sinceMs = silentSinceMs.get(node);
    return last != null && sinceMs != null && last.sentMs - sinceMs >= 2 * retryMs;
  }

  boolean hasLeaderWritten() {
    return leaderWrote;
  }

  /**
   * Returns how long an eligible replica has been waiting for the leader to readmit it to the ISR.
   * If {@code waiting} is false, resets the timer and returns 0.
   */
  long awaitReadmission(boolean waiting, long nowMs) {
    if (!waiting) {
      excludedSinceMs = null;
      return 0;
    }
    if (excludedSinceMs == null) {
      excludedSinceMs = nowMs;
    }
    return nowMs - excludedSinceMs;
  }

  /**
   * Returns how many leader replacements in a row did not help. A replacement did not help if
   * nothing has been committed since that replacement, and the ISR was too small again within
   * {@code soonMs}. This applies even if the new leader has compared logs and handed leadership
   * back to the replaced leader.
   */
  int futileReplacements(PartitionState state, long soonMs) {
    Replacement last = replacement;
    if (last == null || excludedSinceMs == null) {
      return 0;
    }
    if (state.leaderEpoch() == last.epoch) {
      return last.repeats; // The replacement is not stored yet.
    }
    boolean futile =
        state.leaderEpoch() > last.epoch
            && committed(state) == last.committed
            && excludedSinceMs - last.atMs <= soonMs;
    return futile ? last.repeats + 1 : 0;
  }

  void noteReplacement(PartitionState state, int repeats, long nowMs) {
    replacement = new Replacement(state.leaderEpoch(), committed(state), nowMs, repeats);
  }

  private static long committed(PartitionState state) {
    CommonPrefix prefix = state.prefix();
    return prefix == null ? 0 : prefix.end();
  }

  /**
   * Starts or continues the wait for absent replicas before an unclean election. Returns how long
   * the wait has lasted.
   */
  long awaitReplicas(long nowMs) {
    if (awaitingSinceMs == null) {
      awaitingSinceMs = nowMs;
    }
    return nowMs - awaitingSinceMs;
  }
}
