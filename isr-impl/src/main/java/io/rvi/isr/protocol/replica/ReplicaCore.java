package io.rvi.isr.protocol.replica;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Effects;
import io.rvi.isr.protocol.FetchError;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.IsrState;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.ProduceError;
import io.rvi.isr.protocol.ReadError;
import io.rvi.isr.protocol.RecoveredLog;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.ReplicaEffect;
import io.rvi.isr.protocol.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one replica of a partition. Its effects depend only on its state, the event
 * and the time. The package documentation explains how to drive it.
 *
 * <pre>
 *   Offline --metadata: another node leads-----------> Follower
 *   Offline --metadata: this incarnation leads-------> Leader (comparing logs, starting, serving)
 *   Follower, Leader --metadata of a later epoch-----> Follower, Leader or Offline
 *   Leader --the node registers again----------------> Offline
 *   any but Removed --storage failure, or committed data at risk--> Halted
 *   any but Halted --reassigned to other nodes-------> Removed
 * </pre>
 */
public final class ReplicaCore {
  private final ReplicaConfig config;
  private final ReplicaLog log;
  private final FollowerState.FetchCounter fetches = new FollowerState.FetchCounter();
  private final Departure departure;
  private final Restoration restoration;
  private final AcceptedMetadata metadata;
  private final UnreachableLeaders unreachable;
  private final KnownCommits commits;

  private Replica replica;
  // At most one of these three roles is set. All three are null if the replica is offline, halted
  // or removed.
  private @Nullable LogComparison comparison;
  private @Nullable LeaderState leader;
  private @Nullable FollowerState follower;
  private @Nullable String haltReason;
  private boolean removed;

  private boolean connected = true;
  private boolean leaving;

  /**
   * Creates an offline replica that waits for metadata.
   *
   * @param self this node, with its storage id and current incarnation
   * @param log the recovered log, which only this replica may modify from now on
   */
  public ReplicaCore(
      Member self, TopicPartition partition, UUID topicId, RecoveredLog log, ReplicaConfig config) {
    this.config = Objects.requireNonNull(config, "config");
    this.log = new ReplicaLog(log, config);
    this.replica = new Replica(self, partition, topicId);

    this.departure = new Departure(config.times().proposalRetryMs());
    this.restoration = new Restoration(this.log, config);
    this.metadata = new AcceptedMetadata(this.log, config.rules(), restoration);
    this.unreachable = new UnreachableLeaders(config.times().recoveryWaitMs());
    this.commits = new KnownCommits(this.log);
  }

  /**
   * Starts the replica. Must be called once, before any event.
   *
   * @param nowMs the time on a monotonic clock
   */
  public void start(long nowMs, Effects out) {
    log.opened(nowMs);
    cutToHighWatermarkIfLegacy(out);
    log.settle(out);
  }

  /**
   * Handles one event. The events that are handled together, up to the next call of {@code settle},
   * form a turn.
   *
   * @param nowMs the time on a monotonic clock, read once per turn
   */
  public void handle(ReplicaEvent event, long nowMs, Effects out) {
    if (event instanceof ReplicaEvent.Produce produce) {
      produce(produce, out);
    } else if (event instanceof ReplicaEvent.FetchReceived received) {
      fetchReceived(received, nowMs, out);
    } else if (event instanceof ReplicaEvent.Read read) {
      read(read, out);
    } else if (!isOver() && !commits.takes(event)) {
      handleRunning(event, nowMs, out);
    }
  }

  /** Whether this replica is about to be deleted. If so, it only refuses requests. */
  public boolean isRemoved() {
    return removed;
  }

  private boolean isOver() {
    return haltReason != null || removed;
  }

  private void handleRunning(ReplicaEvent event, long nowMs, Effects out) {
    if (event instanceof ReplicaEvent.MetadataReceived received) {
      metadata(received.metadata(), nowMs, out);
    } else if (event instanceof ReplicaEvent.Registered registered) {
      registered(registered.self(), out);
    } else if (event instanceof ReplicaEvent.SessionChanged changed) {
      connected = changed.connected();
    } else if (event instanceof ReplicaEvent.Flushed flushed) {
      flushed(flushed);
    } else if (event instanceof ReplicaEvent.AcceptedEpochDurable durable) {
      acceptedEpochDurable(durable.epoch());
    } else if (event instanceof ReplicaEvent.IoFailed failed) {
      halt(failed.reason(), out);
    } else if (event instanceof ReplicaEvent.RecordsExpired expired) {
      log.deleteBefore(expired.before(), out);
    } else if (event instanceof ReplicaEvent.Tick) {
      tick(nowMs, out);
    } else if (event instanceof ReplicaEvent.ShutdownStarted) {
      shutdownStarted(nowMs);
    } else if (event instanceof ReplicaEvent.StateSeen seen) {
      stateSeen(seen);
    } else if (event instanceof ReplicaEvent.StateConfirmed confirmed) {
      stateConfirmed(confirmed, out);
    } else if (event instanceof ReplicaEvent.Restarted) {
      log.setInDoubt(true);
    } else if (event instanceof ReplicaEvent.ProposalAnswered answered) {
      proposalAnswered(answered, nowMs, out);
    } else if (comparison != null && event instanceof ReplicaEvent.FetchPending) {
      comparison.keepWaiting(nowMs);
    } else if (leader != null) {
      handleLeading(leader, event, nowMs, out);
    } else if (follower != null) {
      unreachable.observe(event, follower, nowMs);
      String breach = follower.handle(event, replica.topicId(), nowMs, out);
      if (breach != null) {
        halt(breach, out);
      }
    }
  }

  private static void handleLeading(
      LeaderState leader, ReplicaEvent event, long nowMs, Effects out) {
    if (event instanceof ReplicaEvent.DurableReported reported) {
      leader.report(reported.report(), nowMs);
    } else if (event instanceof ReplicaEvent.AnswerCutShort cut) {
      leader.cutShort(cut);
    } else if (event instanceof ReplicaEvent.StateRead read) {
      leader.observe(read.current());
    } else if (event instanceof ReplicaEvent.EpochStartDurable durable) {
      leader.epochStartDurable(durable.epoch(), nowMs, out);
    }
  }

  private void stateSeen(ReplicaEvent.StateSeen seen) {
    if (seen.state().state().topicId().equals(replica.topicId())) {
      departure.see(seen.state(), replica, metadata.version(), log.acceptedEpoch());
      restoration.see(seen);
    }
  }

  private void proposalAnswered(ReplicaEvent.ProposalAnswered answered, long nowMs, Effects out) {
    restoration.answered(answered, nowMs);
    if (comparison != null) {
      comparison.answered(answered, nowMs);
    } else if (leader != null) {
      leader.proposalAnswered(answered, nowMs, out);
    }
  }

  private void acceptedEpochDurable(long epoch) {
    log.acceptedEpochDurable(epoch);
    if (follower != null) {
      follower.acceptedEpochDurable(epoch);
    }
  }

  /**
   * Ends a turn. Emits the effects that depend on all of the turn's events together, such as the
   * response to a parked fetch.
   *
   * @param nowMs the time of the turn
   */
  public void settle(long nowMs, Effects out) {
    if (isOver()) {
      return;
    }
    departure.settle(nowMs, out);
    Metadata confirmed = comparison == null ? null : comparison.settle(nowMs, connected, out);
    if (confirmed != null) {
      lead(confirmed, nowMs, out);
    }
    log.settle(out);
    if (leader != null) {
      leader.settle(nowMs, connected, out);
    } else if (follower != null) {
      follower.settle(replica, fetches, nowMs, out);
    } else if (comparison == null && !leaving) {
      restoration.settle(replica.self(), nowMs, out);
    }
  }

  /** Returns a snapshot of the replica's status. */
  public ReplicaStatus status() {
    return metadata.status(role(), leader);
  }

  /**
   * Returns the end of the records that this replica has and knows to be committed. May be called
   * in any state.
   */
  public OffsetAndEpoch committed() {
    return commits.own();
  }

  /** Receives the value of {@link #committed} that each node has stored in ZooKeeper (R26). */
  public void commitsReported(Map<NodeId, OffsetAndEpoch> reports) {
    commits.stored(reports);
  }

  /**
   * Records where the log really ends after a failed write, so that no record beyond that offset is
   * reported as committed.
   */
  public void writesEndAt(long offset) {
    commits.writesEndAt(offset);
  }

  /** Why this replica keeps its partition offline, or null if it does not. */
  public @Nullable Obstacle obstacle() {
    if (restoration.hasTwoHistories()) {
      return new Obstacle(Obstacle.Kind.TWO_HISTORIES, List.of());
    }
    return comparison == null ? null : comparison.obstacle();
  }

  private ReplicaStatus.Role role() {
    if (haltReason != null) {
      return ReplicaStatus.Role.HALTED;
    }
    if (removed) {
      return ReplicaStatus.Role.REMOVED;
    }
    if (comparison != null) {
      return ReplicaStatus.Role.STARTING_LEADER;
    }
    if (leader != null) {
      return leader.isServing() ? ReplicaStatus.Role.LEADER : ReplicaStatus.Role.STARTING_LEADER;
    }
    return follower == null ? ReplicaStatus.Role.OFFLINE : ReplicaStatus.Role.FOLLOWER;
  }

  /** The ISR with its pending proposals, or null if this replica is not leading. */
  public @Nullable IsrState isrState() {
    return leader == null ? null : leader.isrState();
  }

  /** A copy of the start offset of each epoch in this replica's log. */
  public List<OffsetAndEpoch> epochs() {
    return log.epochs().entries();
  }

  private void produce(ReplicaEvent.Produce produce, Effects out) {
    if (leader != null) {
      leader.produce(produce, out);
    } else {
      PendingAppends.fail(produce.requestId(), ProduceError.NOT_LEADER, out);
    }
  }

  private void fetchReceived(ReplicaEvent.FetchReceived received, long nowMs, Effects out) {
    if (received.request().isProbe()) {
      commits.answer(received, replica, out);
      return;
    }
    if (leader != null) {
      leader.fetch(received, nowMs, out);
      return;
    }
    long epoch = metadata.epoch();
    FetchRequest request = received.request();
    unreachable.reportedBy(request.follower());
    if (comparison != null) {
      comparison.fetched(request, nowMs);
    }
    FetchError error = FetchError.NOT_LEADER;
    if (haltReason == null && request.leaderEpoch() != epoch) {
      error = request.leaderEpoch() < epoch ? FetchError.FENCED_EPOCH : FetchError.UNKNOWN_EPOCH;
    }
    replica.answer(received.requestId(), request, error, Math.max(0, epoch), out);
  }

  private void read(ReplicaEvent.Read read, Effects out) {
    if (leader != null) {
      leader.read(read, out);
    } else {
      ReadError error = haltReason == null ? ReadError.NOT_LEADER : ReadError.STORAGE;
      WaitingReads.respond(read, error, log.highWatermark(), out);
    }
  }

  private void metadata(Metadata received, long nowMs, Effects out) {
    AcceptedMetadata.Change change = metadata.accept(received, replica);
    if (change == AcceptedMetadata.Change.NEW_EPOCH) {
      departure.accept(received.current().version());
      enter(received, nowMs, out);
    } else if (change == AcceptedMetadata.Change.UPDATED && leader != null) {
      leader.update(received);
    } else if (change != AcceptedMetadata.Change.REJECTED && comparison != null) {
      comparison.running(received.live(), nowMs);
    }
  }

  /** Switches to the role that a new epoch assigns to this replica. */
  private void enter(Metadata entered, long nowMs, Effects out) {
    endRole(out);
    PartitionState state = entered.current().state();
    NodeId me = replica.self().node();
    if (!entered.replicas().contains(me) || !restoration.admits(state)) {
      return;
    }
    if (!state.leader().equals(me)) {
      if (leaving) {
        return;
      }
      cutToHighWatermarkIfLegacy(out);
      follower = new FollowerState(log, config, state.leaderMember(), state.leaderEpoch());
      follower.begin(out);
    } else if (isCurrentIncarnation(state.leaderMember())) {
      comparison = new LogComparison(log, config, entered, unreachable.at(nowMs), commits, nowMs);
      if (!comparison.isNeeded()) {
        lead(entered, nowMs, out);
      }
    }
  }

  private void lead(Metadata entered, long nowMs, Effects out) {
    comparison = null;
    leader = new LeaderState(replica, log, config, entered, nowMs);
    leader.begin(out);
  }

  /** Whether a member matches this replica's node, storage id and current incarnation. */
  private boolean isCurrentIncarnation(Member member) {
    return !config.rules().incarnationMatters() || member.equals(replica.self());
  }

  private void shutdownStarted(long nowMs) {
    leaving = true;
    if (follower != null) {
      follower.leave(nowMs);
    }
  }

  private void endRole(Effects out) {
    if (leader != null) {
      leader.end(ProduceError.EPOCH_CHANGED, FetchError.FENCED_EPOCH, ReadError.NOT_LEADER, out);
    }
    comparison = null;
    leader = null;
    follower = null;
  }

  private void cutToHighWatermarkIfLegacy(Effects out) {
    if (config.truncation().cutsToHighWatermark() && log.logEnd() > log.highWatermark()) {
      log.truncateTo(log.highWatermark(), out);
    }
  }

  private void registered(Member self, Effects out) {
    if (!self.sameStorage(replica.self())) {
      throw new IllegalStateException(replica.self() + " cannot become " + self);
    }
    if (follower == null && !self.equals(replica.self())) {
      endRole(out);
    }
    replica = new Replica(self, replica.partition(), replica.topicId());
  }

  private void flushed(ReplicaEvent.Flushed flushed) {
    boolean grew = log.flushed(flushed.upTo(), flushed.generation());
    if (grew && follower != null) {
      follower.durableGrew();
    }
  }

  private void tick(long nowMs, Effects out) {
    if (leader != null) {
      leader.tick(nowMs, out);
    } else if (follower != null) {
      follower.tick(nowMs);
    }
    log.checkpointIfDue(nowMs, out);
  }

  private void stateConfirmed(ReplicaEvent.StateConfirmed confirmed, Effects out) {
    if (departure.confirmed(confirmed)) {
      removed = true;
      endRole(out);
      out.add(new ReplicaEffect.Removed(Math.max(departure.epoch(), log.acceptedEpoch())));
    }
  }

  private void halt(String reason, Effects out) {
    haltReason = reason;
    if (leader != null) {
      leader.end(ProduceError.STORAGE, FetchError.NOT_LEADER, ReadError.STORAGE, out);
    }
    comparison = null;
    leader = null;
    follower = null;
    out.add(new ReplicaEffect.Halted(reason));
  }
}
