package io.rvi.isr.protocol.replica;

import io.rvi.api.Flush;
import io.rvi.isr.protocol.DurableReport;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.Member;
import java.util.ArrayDeque;

/**
 * The leader's view of one follower. The leader creates a new instance in each epoch, because
 * acknowledgements from an earlier epoch no longer count, even if the leader is the same (R5).
 *
 * <p>A <em>confirmation round</em> is a number that the leader sends in its responses and the
 * follower echoes in its fetches, so that a linearizable read can confirm the leadership.
 */
final class FollowerProgress {
  private static final long NOTHING = -1;

  private final Flush flush;
  private final LagDetector lag;
  private final CatchUpPace pace = new CatchUpPace();

  // The follower's identity, taken from its latest fetch. Before the first fetch, it is taken from
  // the ISR.
  private Member member;
  // The correlation id of the latest fetch. It increases with each accepted fetch from the same
  // incarnation.
  private long correlationId = NOTHING;
  // The follower has all records below this offset. The value is NOTHING before the first accepted
  // fetch and after a diverging fetch.
  private long fetchOffset = NOTHING;
  // The follower's records below this offset are durable. Never greater than fetchOffset.
  private long durableOffset = NOTHING;
  private long echoedRound;
  private boolean leaving;
  // The parked fetches (those waiting for a response), oldest first. Every fetch after the first is
  // pipelined behind the previous one.
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>(2);
  // Where the next response starts. NOTHING until a non-pipelined fetch sets it.
  private long position = NOTHING;
  // The id of the request that was answered last, and the confirmation round sent in that response.
  private long lastResponseId = NOTHING;
  private long sentRound;

  /** A parked fetch, with its arrival time and the deadline for its response. */
  record Waiting(long requestId, FetchRequest request, long sinceMs, long deadlineMs) {}

  FollowerProgress(Member member, LagDetector lag, Flush flush) {
    this.member = member;
    this.lag = lag;
    this.flush = flush;
  }

  Member member() {
    return member;
  }

  int waitingCount() {
    return waiting.size();
  }

  /** The offset at which the next response starts. */
  long position() {
    return position;
  }

  long echoedRound() {
    return echoedRound;
  }

  /** Whether this fetch, or a later one, has already been seen. */
  boolean isStale(FetchRequest request) {
    long incarnation = request.follower().incarnation();
    return incarnation == member.incarnation()
        ? request.correlationId() <= correlationId
        : incarnation < member.incarnation();
  }

  /**
   * Whether a pipelined fetch directly follows the last accepted fetch, and parking it would not
   * exceed {@link FetchRequest#IN_FLIGHT_MAX}.
   */
  boolean isContinuedBy(FetchRequest request) {
    return position != NOTHING
        && request.follower().equals(member)
        && request.correlationId() == correlationId + 1
        && waiting.size() < FetchRequest.IN_FLIGHT_MAX;
  }

  /**
   * Returns the offset up to which the follower's log counts towards a commit, or -1 if it is
   * unknown. This is the durable offset if fsync is enabled, and the log end otherwise.
   */
  long counted() {
    return flush == Flush.NONE ? fetchOffset : durableOffset;
  }

  /** Accepts a fetch that does not diverge, which acknowledges all records below its offset. */
  void accept(FetchRequest request, long leaderEnd, long nowMs) {
    member = request.follower();
    correlationId = request.correlationId();
    fetchOffset = request.fetchOffset();
    durableOffset = request.durableOffset();
    echoedRound = Math.max(echoedRound, request.echoedRound());
    leaving = request.leaving();
    pace.fetched(fetchOffset, leaderEnd, nowMs);
    if (!request.continuing()) {
      position = fetchOffset;
      sentRound = request.echoedRound();
    }
    lag.observe(counted(), leaderEnd, nowMs);
  }

  /**
   * Records a diverging fetch. Such a fetch acknowledges nothing (R2). The follower's progress is
   * unknown until its log is a prefix of the leader's again.
   */
  void reject(FetchRequest request) {
    member = request.follower();
    correlationId = request.correlationId();
    fetchOffset = NOTHING;
    durableOffset = NOTHING;
    position = NOTHING;
  }

  void park(Waiting fetch) {
    waiting.addLast(fetch);
  }

  /** Removes and returns the oldest parked fetch, which must exist. */
  Waiting unpark() {
    return waiting.removeFirst();
  }

  /**
   * Whether the oldest parked fetch needs a response now: there are new records or a new
   * confirmation round, the follower is leaving, or the deadline has passed.
   */
  boolean isDue(long leaderEnd, long round, long nowMs) {
    Waiting oldest = waiting.peekFirst();
    return oldest != null
        && (position < leaderEnd
            || sentRound < round
            || oldest.request.leaving()
            || oldest.deadlineMs <= nowMs);
  }

  /**
   * Whether {@link CatchUpPace} would delay the response to the oldest parked fetch. A response is
   * delayed only if it contains records, does not start a new confirmation round, and is not for a
   * leaving follower. The caller must check that no append is waiting for this follower.
   */
  boolean mayRest(long leaderEnd, long round, long nowMs) {
    Waiting oldest = waiting.peekFirst();
    return oldest != null
        && position < leaderEnd
        && sentRound >= round
        && !oldest.request.leaving()
        && !pace.isRested(oldest.sinceMs, leaderEnd, nowMs);
  }

  /**
   * Notes that a response is being sent. The response contains the given confirmation round and the
   * records below {@code upTo}.
   */
  void told(long requestId, long upTo, long round) {
    position = upTo;
    lastResponseId = requestId;
    sentRound = round;
  }

  /**
   * Rewinds the position after the size limit cut a response short. Does nothing if the leader has
   * sent another response since. In that case the follower detects the gap and fetches again.
   */
  void cutShort(long requestId, long endOffset) {
    if (requestId == lastResponseId && position != NOTHING) {
      position = endOffset;
    }
  }

  /**
   * Applies a durable-offset report if it refers to the last accepted fetch. Returns false if the
   * report is ignored.
   */
  boolean report(DurableReport report, long leaderEnd, long nowMs) {
    boolean current =
        report.follower().equals(member)
            && report.correlationId() == correlationId
            && fetchOffset != NOTHING;
    if (!current || report.durableOffset() <= durableOffset) {
      return false;
    }
    durableOffset = Math.min(report.durableOffset(), fetchOffset);
    lag.observe(counted(), leaderEnd, nowMs);
    return true;
  }

  /**
   * Whether the follower is lagging or has asked to leave. A caught-up follower with a parked fetch
   * stays caught up for as long as nothing is appended.
   */
  boolean lags(long leaderEnd, long nowMs, long lagTimeMaxMs) {
    if (!waiting.isEmpty()) {
      lag.observe(counted(), leaderEnd, nowMs);
    }
    return leaving || lag.lags(nowMs, lagTimeMaxMs);
  }

  void forgive(long pausedMs) {
    lag.forgive(pausedMs);
  }
}
