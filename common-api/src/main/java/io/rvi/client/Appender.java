package io.rvi.client;

import io.rvi.api.Appended;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogException;
import io.rvi.api.NodeId;
import io.rvi.api.NotCommittedException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Batches one client's appends to one partition and sends them to the leader, so that they are
 * stored in order and at most once. An append passes through the inbox, the queue and the window.
 *
 * <p>The window holds the sent batches in sequence order. After a failure, nothing is sent until
 * every attempt in flight has ended. After a pause and a lookup of the leader, the whole window is
 * then resent, oldest first, and the leader recognises duplicates by their sequence numbers.
 *
 * <p>A batch whose deadline passes while it is in flight is <em>abandoned</em>. Its appends fail,
 * but it keeps its place and its budget until its attempt ends, because it loads the link or the
 * cluster until then.
 *
 * <p>A batch that leaves the window unacknowledged breaks the sequence. The route starts a new one
 * when no attempt is in flight, so that no batch can overtake an earlier one.
 */
public final class Appender {
  private final String name;
  private final Route route;
  private final Pipeline pipeline;
  private final ClientSettings settings;
  private final Loop loop;
  private final Budget budget;
  private final Inbox inbox;
  private final AppendQueue queue;
  private final Pace pace;
  private final Backoff backoff = new Backoff();
  private final ArrayDeque<OutgoingBatch> window = new ArrayDeque<>();

  /** This partition's part of the load on its leader, or null after a failure. */
  private NodeWindows.@Nullable Share share;

  /** The failure after which the window has yet to be resent. Nothing is sent while it is set. */
  private @Nullable Setback setback;

  /** Whether the next resend must start a new sequence. Implies that there is a setback. */
  private boolean sequenceBroken;

  /** The committed offset that a leader reported last, or 0. Nothing is ever stored below it. */
  private long committedEnd;

  private boolean resendPlanned;
  private boolean tickPlanned;
  private boolean lingerPlanned;

  /** What appends fail with if their deadline passes before the window is resent. */
  private record Setback(ErrorCode code, String reason) {}

  Appender(String name, Route route, Pipeline pipeline) {
    this.name = name;
    this.route = route;
    this.pipeline = pipeline;
    this.settings = pipeline.settings();
    this.loop = pipeline.loop();
    this.budget = pipeline.budget();
    this.inbox = new Inbox(loop, this::drain, this::failAsClosed);
    this.queue = new AppendQueue(settings);
    this.pace = new Pace(settings);
  }

  /** Appends a record as {@link io.rvi.api.ReplicatedLog#append} does. Thread-safe. */
  public CompletableFuture<Appended> append(byte[] payload) {
    if (payload.length > settings.recordBytesMax()) {
      return tooLarge(payload, "record.bytes.max", settings.recordBytesMax());
    }
    if (payload.length > settings.pendingBytesMax()) {
      return tooLarge(payload, "pendingBytes", settings.pendingBytesMax());
    }
    if (pipeline.isClosed()) {
      return CompletableFuture.failedFuture(unsent(ErrorCode.CLOSED, settings.closedMessage()));
    }
    if (budget.take(payload.length)) {
      PendingAppend append;
      try {
        append = new PendingAppend(loop, payload.clone(), pipeline.deadline());
      } catch (OutOfMemoryError e) {
        budget.give(1, payload.length);
        throw e;
      }
      inbox.put(append);
      return append;
    }
    return CompletableFuture.failedFuture(
        unsent(
            ErrorCode.OVERLOADED,
            "client "
                + settings.clientId()
                + " has reached pendingBytes="
                + settings.pendingBytesMax()
                + "B or "
                + Budget.RECORDS_MAX
                + " records; wait until the cluster has answered earlier appends, including"
                + " expired ones"));
  }

  private CompletableFuture<Appended> tooLarge(byte[] payload, String key, long bytesMax) {
    String excess = "a record of " + payload.length + " bytes exceeds " + key + "=" + bytesMax;
    return CompletableFuture.failedFuture(
        unsent(ErrorCode.RECORD_TOO_LARGE, excess + "B; raise that limit or split the record"));
  }

  private void drain() {
    if (pipeline.isClosed()) {
      close();
      return;
    }
    queue.takeFrom(inbox);
    planTick();
    proceed();
  }

  private void proceed() {
    if (setback == null) {
      pump();
    } else {
      resendWhenQuiet();
    }
  }

  /**
   * Sends as many new batches as the limits allow. An acknowledgement or a timer calls it again.
   */
  private void pump() {
    boolean follows = false;
    while (setback == null && !queue.isEmpty() && window.size() < settings.inFlight()) {
      NodeWindows.Share at = shareOfLeader();
      long nowNanos = loop.now();
      if (at == null || !(follows || window.isEmpty() || mayPipeline(at, nowNanos))) {
        return;
      }
      if (!follows) {
        failQueuedDueBy(nowNanos + pace.marginNanos(window.size() + 1));
      }
      if (queue.isEmpty()) {
        break;
      }
      if (window.isEmpty() && !at.turn.take()) {
        return;
      }
      sendNew(at, nowNanos);
      follows = queue.wasCutByAge();
    }
    if (share != null && window.isEmpty()) {
      share.leave();
    }
  }

  /**
   * Returns the share at the present leader. If none is known, starts a lookup and returns null.
   */
  private NodeWindows.@Nullable Share shareOfLeader() {
    NodeId leader = route.leader();
    if (leader == null) {
      recover(ErrorCode.NO_LEADER, "no leader is known yet");
    } else if (share == null || !share.leader.equals(leader)) {
      leaveNode();
      share = pipeline.windows().new Share(leader, () -> loop.execute(this::pump));
    }
    return share;
  }

  private void leaveNode() {
    if (share != null) {
      share.leave();
      share = null;
    }
  }

  /** Whether another batch may follow those in flight now. If it has to linger, sets the timer. */
  private boolean mayPipeline(NodeWindows.Share at, long nowNanos) {
    if (!pace.allows(window.size() + 1)
        || !at.turn.mayPipeline()
        || (at.isCrowded() && !queue.fillsABatch())) {
      return false;
    }
    long lingerNanos = queue.lingerNanos(nowNanos);
    if (lingerNanos > 0 && !lingerPlanned) {
      lingerPlanned = true;
      loop.after(lingerNanos, this::endLinger);
    }
    return lingerNanos == 0;
  }

  private void endLinger() {
    lingerPlanned = false;
    pump();
  }

  private void sendNew(NodeWindows.Share at, long nowNanos) {
    boolean spreads = !at.isCrowded() && at.turn.mayPipeline();
    List<PendingAppend> appends =
        queue.takeForBatch(spreads ? settings.inFlight() - window.size() : 1);
    List<byte[]> payloads = new ArrayList<>(appends.size());
    long payloadBytes = 0;
    for (PendingAppend append : appends) {
      payloadBytes += append.payloadBytes();
      payloads.add(append.takePayload());
    }
    OutgoingBatch batch;
    try {
      batch =
          new OutgoingBatch(appends, payloadBytes, route.encode(payloads, committedEnd), nowNanos);
    } catch (OutOfMemoryError e) {
      budget.give(appends.size(), payloadBytes);
      LogException failure = unsent(ErrorCode.OVERLOADED, "no memory for a batch; " + e);
      appends.forEach(append -> append.completeExceptionally(failure));
      return;
    }
    window.add(batch);
    send(batch, at, window.size(), nowNanos);
  }

  private void send(OutgoingBatch batch, NodeWindows.Share at, int place, long nowNanos) {
    at.setInFlight(place);
    Attempt attempt = new Attempt(this, batch, nowNanos, place, pace.latestNanos());
    try {
      batch.send(attempt, committedEnd);
    } catch (OutOfMemoryError e) { // An attempt that never ended would block every resend.
      attempt.retry(Attempt.Stored.MAYBE, ErrorCode.OVERLOADED, "no memory for a request; " + e);
    }
  }

  boolean isOldest(OutgoingBatch batch) {
    return window.peekFirst() == batch;
  }

  /** Completes a committed batch. The reply is valid even if it answers an earlier attempt. */
  void committed(Attempt attempt, long baseOffset, long epoch) {
    if (!window.remove(attempt.batch)) {
      return; // Already failed as "outcome unknown", which covers a late commit.
    }
    long nowNanos = loop.now();
    pace.acknowledged(nowNanos - attempt.sentNanos, attempt.place, attempt.paceBeforeNanos);
    if (share != null) {
      share.acknowledged(attempt.sentNanos, nowNanos);
      share.setInFlight(window.size());
    }
    backoff.reset();
    committedEnd = baseOffset + attempt.batch.count();
    attempt.batch.release(budget);
    attempt.batch.complete(baseOffset, epoch);
    proceed();
  }

  /** Handles an attempt that may be repeated. */
  void failed(OutgoingBatch batch, ErrorCode code, String reason) {
    if (batch.hasFailed()) {
      drop(batch, code, reason);
    }
    recover(code, reason);
  }

  /** Handles an attempt that must not be repeated. */
  void refused(OutgoingBatch batch, ErrorCode code, String reason) {
    drop(batch, code, reason);
    backoff.reset(); // The leader has answered, and the next batch need not wait long for it.
    recover(ErrorCode.DEADLINE_EXCEEDED, "an earlier batch failed: " + reason);
  }

  void committedUpTo(long highWatermark) {
    committedEnd = highWatermark;
  }

  void breakSequence() {
    sequenceBroken = true;
  }

  /** Stops waiting for a leader that has a successor, and so can no longer commit anything. */
  public void leaderDeposed() {
    for (OutgoingBatch batch : List.copyOf(window)) {
      if (batch.isInFlight()) {
        batch.stopWaiting();
        failed(batch, ErrorCode.LEADER_CHANGED, "the leader was deposed");
      }
    }
  }

  /** Removes and fails a batch that is not known to be committed. */
  private void drop(OutgoingBatch batch, ErrorCode code, String message) {
    window.remove(batch);
    breakSequence();
    batch.release(budget);
    batch.fail(code, name + ": " + message);
  }

  /** Stops sending. The first failure is kept, because the later ones follow from it. */
  private void recover(ErrorCode code, String reason) {
    if (setback == null) {
      setback = new Setback(code, reason);
      leaveNode();
    }
    resendWhenQuiet();
  }

  private void resendWhenQuiet() {
    if (!resendPlanned && window.stream().noneMatch(OutgoingBatch::isInFlight)) {
      resendPlanned = true;
      loop.after(backoff.nextNanos(), this::lookUp);
    }
  }

  private void lookUp() {
    if (isIdle()) { // The next append resumes the recovery.
      resendPlanned = false;
      backoff.reset();
    } else {
      var unused = route.find().whenComplete((found, failure) -> lookedUp(failure));
    }
  }

  private void lookedUp(@Nullable Throwable thrown) {
    resendPlanned = false;
    if (thrown == null) {
      resend();
      return;
    }
    LogException failure = Operation.typed("the lookup of the leader", thrown);
    if (failure.code() == ErrorCode.NO_LEADER || failure.code() == ErrorCode.DEADLINE_EXCEEDED) {
      setback = new Setback(ErrorCode.NO_LEADER, failure.getMessage());
      resendWhenQuiet();
    } else {
      failAll(failure.code(), failure.getMessage());
    }
  }

  private void resend() {
    long nowNanos = loop.now();
    // If the reply to a last retry came too late, a known outcome would become an unknown one.
    long tooLateNanos = nowNanos + pace.marginNanos(1);
    for (OutgoingBatch batch : List.copyOf(window)) {
      if (!batch.mayBeStored() && batch.endNanos() - tooLateNanos <= 0) {
        drop(batch, lateCode(), lateMessage());
      }
    }
    failQueuedDueBy(tooLateNanos);
    if (sequenceBroken) {
      sequenceBroken = false;
      route.startNewSequence();
      window.forEach(OutgoingBatch::renumberIfUnstored);
    }
    setback = null;
    int place = 0;
    for (OutgoingBatch batch : List.copyOf(window)) {
      NodeWindows.Share at = setback == null ? shareOfLeader() : null;
      if (at == null) {
        return; // A send failed immediately. The remaining batches wait for the next retry.
      }
      send(batch, at, ++place, nowNanos);
    }
    pump();
  }

  private boolean isIdle() {
    return window.isEmpty() && queue.isEmpty();
  }

  private void planTick() {
    if (!tickPlanned && !isIdle()) {
      tickPlanned = true;
      loop.after(settings.tickNanos(), this::tick);
    }
  }

  /**
   * Fails overdue appends, and checks whether a leader that is slow to answer has been replaced.
   */
  private void tick() {
    tickPlanned = false;
    planTick();
    long nowNanos = loop.now();
    for (OutgoingBatch batch : List.copyOf(window)) {
      if (batch.hasFailed() || batch.endNanos() - nowNanos > 0) {
        continue;
      }
      if (batch.isInFlight()) {
        batch.fail(lateCode(), name + ": " + lateMessage());
      } else {
        drop(batch, lateCode(), lateMessage());
      }
    }
    failQueuedDueBy(nowNanos);
    if (window.stream().anyMatch(batch -> isSuspect(batch, nowNanos))) {
      if (share != null) {
        share.turn.stalled();
      }
      route.lookForSuccessor();
    }
  }

  private boolean isSuspect(OutgoingBatch batch, long nowNanos) {
    return batch.isInFlight() && nowNanos - batch.firstSentNanos() >= settings.suspicionNanos();
  }

  private void failQueuedDueBy(long limitNanos) {
    if (queue.isDueBy(limitNanos)) {
      LogException failure = unsent(lateCode(), lateMessage());
      while (queue.isDueBy(limitNanos)) {
        failUnsent(queue.removeFirst(), failure);
      }
    }
  }

  private ErrorCode lateCode() {
    return setback == null ? ErrorCode.DEADLINE_EXCEEDED : setback.code();
  }

  private String lateMessage() {
    String reason =
        setback == null
            ? "the leader has not answered in time, and it or a link may be overloaded"
            : setback.reason();
    return "could not be acknowledged within request.deadline; " + route.obstacle().orElse(reason);
  }

  private LogException unsent(ErrorCode code, String message) {
    return new NotCommittedException(code, name + ": " + message);
  }

  private void failUnsent(PendingAppend append, LogException failure) {
    budget.give(1, append.takePayload().length);
    append.completeExceptionally(failure);
  }

  /** Thread-safe. */
  private void failAsClosed(PendingAppend append) {
    failUnsent(append, unsent(ErrorCode.CLOSED, settings.closedMessage()));
  }

  private void failAll(ErrorCode code, String message) {
    List.copyOf(window).forEach(batch -> drop(batch, code, message));
    LogException failure = unsent(code, message);
    while (!queue.isEmpty()) {
      failUnsent(queue.removeFirst(), failure);
    }
  }

  void close() {
    queue.takeFrom(inbox);
    failAll(ErrorCode.CLOSED, settings.closedMessage());
  }
}
