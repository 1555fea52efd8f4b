package io.rvi.isr.protocol;

import io.rvi.api.NodeId;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A replica as a follower in one epoch. Each fetch says how far it is; while records come, several
 * may be under way, each continuing the one before.
 *
 * <pre>
 *   fetching --records-----> append, fetch on; after a lone batch once it counts
 *            --divergence--> cut, fetch anew
 *            --error, or nothing for too long--> back off, fetch anew
 * </pre>
 */
final class FollowerState {
  private static final long NONE = -1;

  private final ReplicaLog log;
  private final ReplicaConfig config;
  private final NodeId leader;
  private final long epoch;
  // Whether a later life of this replica knows that it has followed in this epoch.
  private boolean accepted;

  // The fetches under way have the numbers from the awaited one to the last; NONE: there are none.
  private long awaited = NONE;
  private long last = NONE;
  // Since when the awaited one is; how much the last one said is durable.
  private long awaitedSinceMs;
  private long saidDurable;
  private boolean durableGrew;
  // Whether the last answer brought one batch and no other news, and all before it counted: then
  // the next fetch waits until that counts too, so that one message says both.
  private boolean alone;
  // Whether an answer of this turn said something new, so that the leader is to hear of it.
  private boolean learned;
  private long retryAtMs;
  private boolean leaving;
  private boolean saidLeaving;
  // The last round heard of from this leader.
  private long round;

  FollowerState(ReplicaLog log, ReplicaConfig config, NodeId leader, long epoch) {
    this.log = log;
    this.config = config;
    this.leader = leader;
    this.epoch = epoch;
    accepted = log.acceptedEpoch() >= epoch;
  }

  /** Begins to follow: that it does is made durable before a fetch can acknowledge it (R19). */
  void begin(Effects out) {
    if (!accepted) {
      out.add(new ReplicaEffect.PersistAcceptedEpoch(epoch));
    }
  }

  void acceptedEpochDurable(long durableEpoch) {
    accepted |= durableEpoch >= epoch;
  }

  NodeId leader() {
    return leader;
  }

  long epoch() {
    return epoch;
  }

  /**
   * Takes an answer, if it is the one awaited (R3).
   *
   * @return why the replica must halt, or null
   */
  @Nullable String answered(FetchResponse response, long nowMs, Effects out) {
    boolean next = response.correlationId() == awaited && response.fetchOffset() == log.logEnd();
    if (!next) {
      if (isUnderWay(response.correlationId())) {
        awaited = NONE; // Records before these are lost on the way: fetch anew.
      }
      return null;
    }
    boolean ofEpoch = config.rules().servesEpoch(epoch, response.leaderEpoch());
    OffsetAndEpoch start = response.diverging();
    boolean served = ofEpoch && response.error() == FetchError.NONE && start == null;
    // What continues a fetch that was not served is void too.
    awaited = served && awaited < last ? awaited + 1 : NONE;
    awaitedSinceMs = nowMs;
    if (ofEpoch && response.error() == FetchError.BEHIND_LOG_START && start != null) {
      return restart(start, out);
    }
    if (!ofEpoch || response.error() != FetchError.NONE) {
      retryAtMs = nowMs + config.times().fetchBackoffMs();
      return null;
    }
    learned |= response.round() > round;
    round = Math.max(round, response.round());
    if (response.diverging() != null) {
      return cut(response.diverging(), nowMs, out);
    }
    append(response, nowMs, out);
    return null;
  }

  /** Takes an event; returns why the replica must halt, or null. */
  @Nullable String handle(ReplicaEvent event, UUID topicId, long nowMs, Effects out) {
    if (event instanceof ReplicaEvent.FetchAnswered answered) {
      FetchResponse response = answered.response();
      return response.topicId().equals(topicId) ? answered(response, nowMs, out) : null;
    }
    if (event instanceof ReplicaEvent.FetchFailed failed) {
      failed(failed.correlationId(), nowMs);
    }
    return null;
  }

  private void failed(long correlationId, long nowMs) {
    if (isUnderWay(correlationId)) {
      awaited = NONE;
      retryAtMs = nowMs + config.times().fetchBackoffMs();
    }
  }

  /** Says so in one more fetch, at once, and then fetches no more. */
  void leave(long nowMs) {
    leaving = true;
    awaited = NONE;
    retryAtMs = nowMs;
  }

  void durableGrew() {
    durableGrew = true;
  }

  void tick(long nowMs) {
    alone = false; // A slow disk holds a fetch back no longer.
    if (awaited != NONE && nowMs - awaitedSinceMs >= config.times().fetchTimeoutMs()) {
      awaited = NONE;
    }
  }

  private boolean isUnderWay(long correlationId) {
    return awaited != NONE && awaited <= correlationId && correlationId <= last;
  }

  /**
   * Ends a turn: fetches if no fetch is under way or an answer said something new, unless a lone
   * batch is yet to count; else reports what has become durable.
   */
  void settle(Replica replica, FetchCounter fetches, long nowMs, Effects out) {
    if (saidLeaving || !accepted) {
      return;
    }
    int fetched = 0;
    boolean waits = alone && !leaving && log.counted() < log.logEnd();
    if (awaited == NONE && nowMs >= retryAtMs && !waits) {
      saidLeaving = leaving;
      awaited = fetches.next();
      awaitedSinceMs = nowMs;
      fetch(replica, awaited, false, out);
      fetched++;
    }
    // One to acknowledge, and one more until as many are under way as may be.
    while (learned && fetched < 2 && mayFetchAhead()) {
      fetch(replica, fetches.next(), true, out);
      fetched++;
    }
    if (fetched == 0 && durableGrew && awaited != NONE && log.durableOffset() > saidDurable) {
      saidDurable = log.durableOffset();
      out.add(new ReplicaEffect.SendDurableReport(leader, report(replica)));
    }
    durableGrew = false;
    learned = false;
  }

  private boolean mayFetchAhead() {
    return awaited != NONE && !leaving && last - awaited + 1 < config.fetchesInFlight();
  }

  private void fetch(Replica replica, long correlationId, boolean continuing, Effects out) {
    last = correlationId;
    saidDurable = log.durableOffset();
    out.add(new ReplicaEffect.SendFetch(leader, request(replica, continuing)));
  }

  private FetchRequest request(Replica replica, boolean continuing) {
    return new FetchRequest(
        replica.topicId(),
        replica.partition().partition(),
        replica.self(),
        epoch,
        last,
        log.logEnd(),
        log.durableOffset(),
        config.truncation().lastFetchedEpoch(log.lastEpoch()),
        round,
        leaving,
        continuing,
        config.fetchBytesMax());
  }

  private DurableReport report(Replica replica) {
    return new DurableReport(
        replica.topicId(),
        replica.partition().partition(),
        replica.self(),
        epoch,
        last,
        saidDurable);
  }

  /** Cuts the log where the leader's departs from it, and nothing else (R2, R4). */
  private @Nullable String cut(OffsetAndEpoch diverging, long nowMs, Effects out) {
    long point =
        config.truncation().cutsToHighWatermark()
            ? Math.min(diverging.offset(), log.logEnd())
            : config.rules().truncationPoint(log.epochs(), diverging, log.logEnd());
    long committed = log.highWatermark();
    if (point < committed && !config.uncleanElection()) {
      return "leader "
          + leader
          + " of epoch "
          + epoch
          + " diverges at offset "
          + point
          + ", below the high watermark "
          + committed
          + ": committed records would be lost";
    }
    if (point >= log.logEnd()) {
      retryAtMs = nowMs + config.times().fetchBackoffMs();
      return null;
    }
    if (point < log.start()) {
      // After an unclean election the logs can diverge in records that retention has deleted.
      return restart(new OffsetAndEpoch(0, EpochHistory.NO_EPOCH), out);
    }
    long end = log.logEnd();
    log.truncateTo(point, out);
    if (config.uncleanElection()) {
      out.add(new ReplicaEffect.CommittedRecordsLost(point, Math.max(point, committed), end));
    }
    return null;
  }

  /** Goes on where the leader's log begins, unless that loses committed records (R20). */
  private @Nullable String restart(OffsetAndEpoch start, Effects out) {
    if (start.offset() < log.highWatermark() && !config.uncleanElection()) {
      return "the log of leader "
          + leader
          + " of epoch "
          + epoch
          + " begins at offset "
          + start.offset()
          + " and diverges earlier, below the high watermark "
          + log.highWatermark()
          + ": committed records would be lost";
    }
    if (config.uncleanElection() && start.offset() < log.logEnd()) {
      // The point of divergence is unknown, so any of these records may be lost.
      out.add(new ReplicaEffect.CommittedRecordsLost(log.start(), log.start(), log.logEnd()));
    }
    log.restartAt(start, out);
    return null;
  }

  /** Appends what comes next, and only then learns what is committed (R4). */
  private void append(FetchResponse response, long nowMs, Effects out) {
    alone =
        config.fetchesInFlight() == 1
            && response.batches().size() == 1
            && response.highWatermark() <= log.logEnd()
            && !learned
            && log.counted() == log.logEnd();
    for (RecordBatch batch : response.batches()) {
      boolean next =
          batch.baseOffset() == log.logEnd()
              && batch.count() > 0
              && config.rules().continues(log.lastEpoch(), batch.epoch())
              && batch.epoch() <= response.leaderEpoch();
      if (!next) {
        awaited = NONE;
        retryAtMs = nowMs + config.times().fetchBackoffMs();
        return;
      }
      log.append(batch, batch.epoch(), out);
      learned = true;
    }
    log.raiseHighWatermark(Math.min(response.highWatermark(), log.logEnd()));
    if (log.isInDoubt() && response.highWatermark() <= log.logEnd()) {
      // A new leader's high watermark trails, so the log must also reach the start of its epoch.
      boolean caughtUp = response.batches().isEmpty() || log.lastEpoch() == epoch;
      log.setInDoubt(!caughtUp);
    }
  }

  /** Counts the fetches of one life of a replica, over all epochs. */
  static final class FetchCounter {
    private long last;

    long next() {
      return ++last;
    }
  }
}
