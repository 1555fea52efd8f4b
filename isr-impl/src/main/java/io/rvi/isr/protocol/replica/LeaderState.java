package io.rvi.isr.protocol.replica;

import io.rvi.api.Consistency;
import io.rvi.api.NodeId;
import io.rvi.isr.protocol.CommonPrefix;
import io.rvi.isr.protocol.DurableReport;
import io.rvi.isr.protocol.Effects;
import io.rvi.isr.protocol.FetchError;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.FetchResponse;
import io.rvi.isr.protocol.HighWatermark;
import io.rvi.isr.protocol.IsrState;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.ProduceError;
import io.rvi.isr.protocol.ProducerState;
import io.rvi.isr.protocol.ReadError;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.ReplicaEffect;
import io.rvi.isr.protocol.VersionedState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A replica's state as the leader of one epoch.
 *
 * <pre>
 *   starting --epoch start durable--> serving --new epoch, new incarnation, failure--> ended
 * </pre>
 *
 * <p>Follower progress, pending requests and ISR proposals all end with the epoch (R5, R13).
 */
final class LeaderState {
  private final Replica replica;
  private final ReplicaLog log;
  private final ReplicaConfig config;
  private final long epoch;
  // The log end when the epoch began. All records acknowledged earlier are below this offset.
  private final long epochStart;
  private final long beganMs;
  private final InSyncSet isr;
  private final Followers followers;
  private final PrefixRule prefix;
  // Each node's latest fetch that arrived before the leader started serving.
  private final Map<NodeId, FollowerProgress.Waiting> early = new LinkedHashMap<>();
  private final PendingAppends appends;
  private final WaitingReads reads;

  private List<NodeId> assigned;
  private boolean serving;
  // The latest confirmation round for linearizable reads, sent in fetch responses.
  private long round;
  private boolean roundBegunThisTurn;
  // Whether the leader must check for a needed ISR change after the current batch of events. A busy
  // leader usually skips the check.
  private boolean review = true;
  private long lastTickMs;

  LeaderState(
      Replica replica, ReplicaLog log, ReplicaConfig config, Metadata metadata, long nowMs) {
    this.replica = replica;
    this.log = log;
    this.config = config;
    epoch = metadata.current().state().leaderEpoch();
    epochStart = log.logEnd();
    isr = new InSyncSet(replica.self(), metadata.current(), config);
    prefix = new PrefixRule(log, config, epoch);
    assigned = metadata.replicas();
    appends = new PendingAppends(epoch);
    reads = new WaitingReads();
    beganMs = nowMs;
    lastTickMs = nowMs;
    followers = new Followers(replica.self().node(), metadata, config, nowMs);
  }

  /** Begins the epoch. Its start offset is made durable before anything is served (R5). */
  void begin(Effects out) {
    log.epochs().assign(epoch, epochStart);
    out.add(new ReplicaEffect.PersistEpochStart(epoch, epochStart));
  }

  boolean isServing() {
    return serving;
  }

  IsrState isrState() {
    return isr.state();
  }

  int waiting() {
    return appends.size() + reads.size() + early.size() + followers.waitingCount();
  }

  void epochStartDurable(long durableEpoch, long nowMs, Effects out) {
    if (durableEpoch != epoch || serving) {
      return;
    }
    serving = true;
    log.acceptedEpochDurable(epoch);
    List<FollowerProgress.Waiting> fetches = List.copyOf(early.values());
    early.clear();
    for (FollowerProgress.Waiting fetch : fetches) {
      fetch(new ReplicaEvent.FetchReceived(fetch.requestId(), fetch.request()), nowMs, out);
    }
  }

  void produce(ReplicaEvent.Produce produce, Effects out) {
    ProduceError refusal = refusal();
    if (refusal != ProduceError.NONE) {
      PendingAppends.fail(produce.requestId(), refusal, out);
      return;
    }
    ProducerState.Verdict verdict = log.producers().judge(produce.batch(), produce.offsetMin());
    if (verdict instanceof ProducerState.Verdict.Refused refused) {
      long offset = refused.error() == ProduceError.UNKNOWN_PRODUCER ? log.highWatermark() : -1;
      out.add(new ReplicaEffect.AnswerProduce(produce.requestId(), refused.error(), offset, -1));
    } else if (verdict instanceof ProducerState.Verdict.Duplicate duplicate) {
      appends.addRetried(produce, duplicate.baseOffset());
    } else {
      appends.addAppended(produce, log.logEnd());
      log.append(produce.batch(), epoch, out);
    }
  }

  private ProduceError refusal() {
    if (!serving) {
      return ProduceError.NOT_LEADER;
    }
    if (isr.state().committed().size() < required()) {
      return ProduceError.NOT_ENOUGH_REPLICAS;
    }
    return appends.size() >= config.pendingRequestsMax()
        ? ProduceError.OVERLOADED
        : ProduceError.NONE;
  }

  void fetch(ReplicaEvent.FetchReceived received, long nowMs, Effects out) {
    FetchRequest request = received.request();
    long id = received.requestId();
    FetchError error = judge(request);
    if (error != FetchError.NONE) {
      replica.answer(id, request, error, epoch, out);
      return;
    }
    long deadlineMs = nowMs + config.times().fetchWaitMaxMs();
    FollowerProgress.Waiting fetch = new FollowerProgress.Waiting(id, request, nowMs, deadlineMs);
    if (!serving) {
      supersede(early.put(request.follower().node(), fetch), out);
      return;
    }
    FollowerProgress follower = progressOf(request.follower(), out);
    if (!request.continuing()) {
      supersedeAll(follower, out);
    } else if (!follower.isContinuedBy(request)) {
      replica.answer(id, request, FetchError.OUT_OF_ORDER, epoch, out);
      return;
    }
    boolean outside =
        PartitionState.find(isr.state().committed(), request.follower().node()) == null;
    review |= outside || request.leaving();
    OffsetAndEpoch diverging = Divergence.of(request, log, config);
    if (Divergence.isBehindStart(request, diverging, log)) {
      supersedeAll(follower, out);
      follower.reject(request);
      answer(fetch, request.fetchOffset(), FetchError.BEHIND_LOG_START, log.startPosition(), out);
      return;
    }
    if (diverging == null || config.rules().divergingFetchCounts()) {
      follower.accept(request, log.logEnd(), nowMs);
    } else {
      supersedeAll(follower, out);
      follower.reject(request);
    }
    if (diverging == null) {
      follower.park(fetch);
    } else {
      answer(fetch, request.fetchOffset(), FetchError.NONE, diverging, out);
    }
  }

  private FetchError judge(FetchRequest request) {
    if (!request.topicId().equals(replica.topicId())) {
      return FetchError.UNKNOWN_TOPIC;
    }
    if (!config.rules().servesEpoch(request.leaderEpoch(), epoch)) {
      return request.leaderEpoch() < epoch ? FetchError.FENCED_EPOCH : FetchError.UNKNOWN_EPOCH;
    }
    FollowerProgress known = followers.of(request.follower().node());
    return known != null && known.isStale(request) ? FetchError.STALE_INCARNATION : FetchError.NONE;
  }

  private void supersedeAll(FollowerProgress follower, Effects out) {
    while (follower.waitingCount() > 0) {
      supersede(follower.unpark(), out);
    }
  }

  private void supersede(FollowerProgress.@Nullable Waiting earlier, Effects out) {
    if (earlier != null) {
      replica.answer(earlier.requestId(), earlier.request(), FetchError.SUPERSEDED, epoch, out);
    }
  }

  /**
   * Returns a follower's progress. Tracking starts from scratch if the follower is new or its
   * storage id has changed.
   */
  private FollowerProgress progressOf(Member follower, Effects out) {
    FollowerProgress same = followers.of(follower);
    if (same != null) {
      return same;
    }
    FollowerProgress other = followers.of(follower.node());
    if (other != null) {
      supersedeAll(other, out);
    }
    return followers.begin(follower);
  }

  void report(DurableReport report, long nowMs) {
    FollowerProgress follower = followers.of(report.follower().node());
    if (follower != null
        && report.leaderEpoch() == epoch
        && report.topicId().equals(replica.topicId())) {
      follower.report(report, log.logEnd(), nowMs);
      review |= PartitionState.find(isr.state().committed(), report.follower().node()) == null;
    }
  }

  void cutShort(ReplicaEvent.AnswerCutShort answer) {
    followers.all().forEach(follower -> follower.cutShort(answer.requestId(), answer.endOffset()));
  }

  void read(ReplicaEvent.Read read, Effects out) {
    boolean linearizable = read.consistency() == Consistency.LINEARIZABLE;
    if (linearizable && config.uncleanElection()) {
      failRead(read, ReadError.UNSUPPORTED, out);
    } else if (read.fromOffset() < ReplicaEvent.Read.HIGH_WATERMARK_ONLY) {
      failRead(read, ReadError.OFFSET_OUT_OF_RANGE, out);
    } else if (reads.size() >= config.pendingRequestsMax()) {
      failRead(read, ReadError.OVERLOADED, out);
    } else {
      if (linearizable && !roundBegunThisTurn) {
        round++;
        roundBegunThisTurn = true;
      }
      reads.add(read, round);
    }
  }

  private void failRead(ReplicaEvent.Read read, ReadError error, Effects out) {
    WaitingReads.respond(read, error, log.highWatermark(), out);
  }

  void proposalAnswered(ReplicaEvent.ProposalAnswered answered, long nowMs, Effects out) {
    isr.answered(answered.nonce(), answered.outcome(), nowMs, out);
    review = true;
  }

  void observe(VersionedState current) {
    isr.observe(current);
  }

  /**
   * Applies newer metadata of the same epoch. Only the ISR and the assignment are updated (R11).
   */
  void update(Metadata metadata) {
    assigned = metadata.replicas();
    isr.observe(metadata.current());
  }

  void tick(long nowMs, Effects out) {
    review = true;
    long sinceMs = nowMs - lastTickMs;
    lastTickMs = nowMs;
    boolean paused = sinceMs > Math.max(2 * config.tickMs(), config.times().lagTimeMaxMs() / 4);
    if (paused) {
      // A paused leader serves no fetches, so the pause does not count as follower lag (R8).
      followers.forgive(sinceMs);
    }
    appends.expire(nowMs, out);
    isr.tick(nowMs, out);
  }

  /**
   * Runs after each batch of events. Advances the high watermark, responds to the fetches, appends
   * and reads that are ready, and proposes an ISR change if one is needed.
   */
  void settle(long nowMs, boolean mayPropose, Effects out) {
    if (serving) {
      advanceHighWatermark();
      answerFetches(nowMs, out);
      appends.commit(log.highWatermark(), out);
      boolean ready = log.highWatermark() >= epochStart;
      reads.answer(log.highWatermark(), ready, this::isConfirmed, nowMs, out);
      roundBegunThisTurn = false;
    }
    if (review && mayPropose && isr.mayPropose(nowMs)) {
      proposeChange(nowMs, out);
    }
    review = false;
  }

  private void advanceHighWatermark() {
    IsrState state = isr.state();
    if (HighWatermark.mayMove(state, required())) {
      long replicated = HighWatermark.over(config.rules().commitMembers(state), this::counted);
      log.raiseHighWatermark(prefix.committable(replicated, state.stored().state()));
      review |= prefix.isWriteDue(state, required());
    }
  }

  private long counted(Member member) {
    return member.node().equals(replica.self().node())
        ? log.counted()
        : Math.min(followers.counted(member), log.logEnd());
  }

  private void answerFetches(long nowMs, Effects out) {
    for (FollowerProgress follower : followers.all()) {
      boolean rests =
          follower.mayRest(log.logEnd(), round, nowMs)
              && !isr.state().awaits(follower.member().node(), required());
      out.askForTurn(rests);
      while (!rests && follower.isDue(log.logEnd(), round, nowMs)) {
        long from = follower.position();
        // Retention may have deleted records since the fetch arrived.
        boolean behind = from < log.start();
        FetchError error = behind ? FetchError.BEHIND_LOG_START : FetchError.NONE;
        FollowerProgress.Waiting fetch = follower.unpark();
        answer(fetch, from, error, behind ? log.startPosition() : null, out);
        follower.told(fetch.requestId(), log.logEnd(), round);
      }
    }
  }

  private void answer(
      FollowerProgress.Waiting fetch,
      long from,
      FetchError error,
      @Nullable OffsetAndEpoch diverging,
      Effects out) {
    FetchRequest request = fetch.request();
    FetchResponse head =
        new FetchResponse(
            request.topicId(),
            request.partition(),
            epoch,
            request.correlationId(),
            from,
            error,
            diverging,
            diverging == null ? log.highWatermark() : -1,
            round,
            List.of());
    long upTo = diverging == null ? log.logEnd() : from;
    out.add(new ReplicaEffect.AnswerFetch(fetch.requestId(), head, upTo, request.maxBytes()));
  }

  /**
   * Whether every other electable replica still followed this leader after the given confirmation
   * round began.
   */
  private boolean isConfirmed(long wanted) {
    return followers.haveEchoed(isr.state(), wanted);
  }

  /** Proposes an ISR if a change is due or a proposal's outcome is unknown (R7, R8). */
  private void proposeChange(long nowMs, Effects out) {
    PartitionState stored = isr.state().stored().state();
    List<Member> now = stored.isr();
    List<Member> next = followers.keepingUp(now, log.logEnd(), nowMs);
    if (next.size() == now.size()) {
      followers.addCaughtUp(
          next, stored.mayJoin(assigned), prefix.joiningOffset(stored), log, nowMs);
    }
    if (next.equals(now)) {
      next = stored.withoutLeaving();
    }
    boolean endsEligibility = next.size() >= required() && !stored.elr().isEmpty();
    boolean writeDue = prefix.isWriteDue(isr.state(), required()) || mustAnnounce(stored, nowMs);
    List<Member> elr = EligibleReplicas.beside(stored, next, required());
    long inAll = elr.isEmpty() ? HighWatermark.over(next, this::counted) : -1;
    CommonPrefix held = prefix.next(stored, Math.max(log.highWatermark(), inAll));
    // Store a CommonPrefix if there is none. Without it, a later leader that compares the replicas'
    // logs cannot distinguish committed records from those that an unclean election gave up (R26).
    writeDue |= stored.prefix() == null && held != null;
    if (!next.equals(now) || endsEligibility || writeDue || isr.isUnresolved()) {
      isr.propose(next, elr, held, out);
    }
  }

  /**
   * Whether to store the state even though it is unchanged. This is needed if the ISR is too small
   * and no follower has joined it. The controller may replace such a leader, but waits longer while
   * the leader could still be comparing its log with the others. The write tells the controller
   * that the comparison is over (R25).
   */
  private boolean mustAnnounce(PartitionState stored, long nowMs) {
    return !isr.hasProposed()
        && stored.isr().size() < required()
        && !stored.elr().isEmpty()
        && nowMs - beganMs >= config.times().fetchWaitMaxMs();
  }

  private int required() {
    return HighWatermark.required(config.minInsyncReplicas(), assigned.size());
  }

  /** Ends the epoch and fails every pending request with the given errors. */
  void end(ProduceError forAppends, FetchError forFetches, ReadError forReads, Effects out) {
    appends.failAll(forAppends, out);
    reads.failAll(forReads, log.highWatermark(), out);
    early.values().forEach(fetch -> endFetch(fetch, forFetches, out));
    for (FollowerProgress follower : followers.all()) {
      while (follower.waitingCount() > 0) {
        endFetch(follower.unpark(), forFetches, out);
      }
    }
  }

  private void endFetch(FollowerProgress.Waiting fetch, FetchError error, Effects out) {
    replica.answer(fetch.requestId(), fetch.request(), error, epoch, out);
  }
}
