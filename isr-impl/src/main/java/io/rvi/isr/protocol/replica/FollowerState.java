package io.rvi.isr.protocol.replica;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.DurableReport;
import io.rvi.isr.protocol.Effects;
import io.rvi.isr.protocol.EpochHistory;
import io.rvi.isr.protocol.FetchError;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.FetchResponse;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.RecordBatch;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.ReplicaEffect;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A replica's state as a follower in one epoch. Each fetch reports the follower's progress. While
 * records keep arriving, several fetches may be in flight, each continuing the previous one.
 *
 * <pre>
 *   fetching --records-----------> append, fetch more (a single batch may be fsynced first)
 *            --divergence--------> truncate, restart fetching
 *            --error-------------> back off, restart fetching
 *            --timeout or gap----> restart fetching
 * </pre>
 */
final class FollowerState {
  private static final long NONE = -1;

  private final ReplicaLog log;
  private final ReplicaConfig config;
  private final Member leaderMember;
  private final NodeId leader;
  private final long epoch;
  // Whether the replica has durably stored this epoch as its accepted epoch.
  private boolean accepted;

  // The fetches in flight have the correlation ids [awaited, last]; awaited is NONE if there are no
  // fetches in flight.
  private long awaited = NONE;
  private long last = NONE;
  // The correlation id of the first fetch in this epoch.
  private long first = Long.MAX_VALUE;
  // awaitedSinceMs is when the wait for the `awaited` fetch began. saidDurable is the durable
  // offset last reported to the leader.
  private long awaitedSinceMs;
  private long saidDurable;
  private boolean durableGrew;
  // Whether the next fetch waits for the fsync of the last batch, so that one message reports both
  // the append and the fsync. This is set only if pipelining is off and the last response brought a
  // single batch and nothing else new. In addition, no earlier record may still be waiting for an
  // fsync.
  private boolean alone;
  // Whether a response in the current batch of events brought records or a new confirmation round
  // (a leadership check for linearizable reads). The next fetch acknowledges them.
  private boolean learned;
  private long retryAtMs;
  private boolean leaving;
  private boolean saidLeaving;
  // The latest confirmation round received from this leader.
  private long round;

  FollowerState(ReplicaLog log, ReplicaConfig config, Member leader, long epoch) {
    this.log = log;
    this.config = config;
    this.leaderMember = leader;
    this.leader = leader.node();
    this.epoch = epoch;
    accepted = log.acceptedEpoch() >= epoch;
  }

  /** Starts following. The epoch is made durable before any fetch is sent in it (R19). */
  void begin(Effects out) {
    if (!accepted) {
      out.add(new ReplicaEffect.PersistAcceptedEpoch(epoch));
    }
  }

  void acceptedEpochDurable(long durableEpoch) {
    accepted |= durableEpoch >= epoch;
  }

  Member leader() {
    return leaderMember;
  }

  /**
   * Applies a response if it is the next one expected and starts at the log end (R3).
   *
   * @return the reason why the replica must halt, or null
   */
  @Nullable String answered(FetchResponse response, long nowMs, Effects out) {
    boolean next = response.correlationId() == awaited && response.fetchOffset() == log.logEnd();
    if (!next) {
      if (isInFlight(response.correlationId())) {
        awaited = NONE; // An earlier response was lost or cut short: restart fetching.
      }
      return null;
    }
    boolean ofEpoch = config.rules().servesEpoch(epoch, response.leaderEpoch());
    OffsetAndEpoch start = response.diverging();
    boolean served = ofEpoch && response.error() == FetchError.NONE && start == null;
    // If the leader did not serve this fetch, abandon the fetches pipelined behind it too.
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

  /** Handles an event. Returns the reason why the replica must halt, or null. */
  @Nullable String handle(ReplicaEvent event, UUID topicId, long nowMs, Effects out) {
    if (event instanceof ReplicaEvent.FetchAnswered answered) {
      FetchResponse response = answered.response();
      return response.topicId().equals(topicId) ? answered(response, nowMs, out) : null;
    }
    if (event instanceof ReplicaEvent.FetchFailed failed) {
      failed(failed.correlationId(), nowMs);
    } else if (event instanceof ReplicaEvent.FetchPending) {
      awaitedSinceMs = nowMs;
    }
    return null;
  }

  private void failed(long correlationId, long nowMs) {
    if (isInFlight(correlationId)) {
      awaited = NONE;
      retryAtMs = nowMs + config.times().fetchBackoffMs();
    }
  }

  /** Schedules an immediate, final fetch that asks to leave the ISR. */
  void leave(long nowMs) {
    leaving = true;
    awaited = NONE;
    retryAtMs = nowMs;
  }

  void durableGrew() {
    durableGrew = true;
  }

  void tick(long nowMs) {
    alone = false; // Limits the wait for a slow fsync to one tick.
    if (awaited != NONE && nowMs - awaitedSinceMs >= config.times().fetchTimeoutMs()) {
      awaited = NONE;
    }
  }

  boolean hasSent(long correlationId) {
    return correlationId >= first;
  }

  private boolean isInFlight(long correlationId) {
    return awaited != NONE && awaited <= correlationId && correlationId <= last;
  }

  /**
   * Runs after each batch of events. Sends a fetch if none is in flight, unless the follower is
   * backing off or waiting for the fsync of a single batch. Pipelines more fetches if a response
   * brought records or a new confirmation round. If no fetch is sent, reports any advance of the
   * durable offset instead.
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
    // Send at most two fetches per call. The first acknowledges the response, and the second
    // deepens the pipeline if the pipeline is not full yet.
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
    first = Math.min(first, correlationId);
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

  /**
   * Truncates the log at the point of divergence (R2). Returns a reason to halt instead if that
   * point is below the high watermark and unclean elections are disabled (R4).
   */
  private @Nullable String cut(OffsetAndEpoch diverging, long nowMs, Effects out) {
    long point =
        config.truncation().cutsToHighWatermark()
            ? Math.min(diverging.offset(), log.logEnd())
            : config.rules().truncationPoint(log.epochs(), diverging, log.logEnd());
    long committed = log.committedEnd();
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

  /**
   * Discards the log and resumes at {@code start} (R20). Returns a reason to halt instead if
   * discarding the log would lose committed records and unclean elections are disabled.
   */
  private @Nullable String restart(OffsetAndEpoch start, Effects out) {
    if (start.offset() < log.committedEnd() && !config.uncleanElection()) {
      return "the log of leader "
          + leader
          + " of epoch "
          + epoch
          + " begins at offset "
          + start.offset()
          + " and diverges earlier, below the high watermark "
          + log.committedEnd()
          + ": committed records would be lost";
    }
    if (config.uncleanElection() && start.offset() < log.logEnd()) {
      // The point of divergence is unknown, so any of these records may be lost.
      out.add(new ReplicaEffect.CommittedRecordsLost(log.start(), log.start(), log.logEnd()));
    }
    log.restartAt(start, out);
    return null;
  }

  /** Appends the response's batches, and only then adopts its high watermark (R4). */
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
      // To count as caught up, this log must also reach the start of the leader's epoch, because a
      // new leader's high watermark may be stale.
      boolean caughtUp = response.batches().isEmpty() || log.lastEpoch() == epoch;
      log.setInDoubt(!caughtUp);
    }
  }

  /** Issues a replica's correlation ids, which keep increasing across epochs. */
  static final class FetchCounter {
    private long last;

    long next() {
      return ++last;
    }
  }
}
