package io.rvi.isr.client;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.rvi.api.ErrorCode;
import io.rvi.api.NotCommittedException;
import io.rvi.isr.wire.ClientMessage.ProduceReply;
import io.rvi.isr.wire.ClientMessage.ProduceRequest;
import io.rvi.isr.wire.Message;
import io.rvi.isr.wire.ReplyHandler;
import io.rvi.isr.wire.SessionMessage.Failure;
import io.rvi.isr.wire.WireError;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Batches one client's appends to one partition and sends them to the leader, so that they are
 * stored in order and at most once. Everything except {@link #append} runs on the event loop.
 *
 * <p>Batches are sent and retried in sequence order. After a failure, nothing new is sent until
 * every attempt in flight has ended. All batches are then resent unchanged, oldest first, and the
 * leader recognises duplicates by producer id, producer epoch and sequence number.
 *
 * <p>Giving up on a batch leaves a gap in the sequence. Later batches that cannot have been stored
 * then move to a new producer epoch, while batches that may have been stored keep their sequence
 * numbers. The move happens in a single step, when no attempt is in flight. The leader accepts a
 * new epoch immediately, so a batch that moved later than the others would be stored out of order.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Tasks run unless the loop has stopped.
final class Appender {
  private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(2);
  private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);

  private final int partition;
  private final TopicView topic;
  private final ClientSettings settings;
  private final EventLoop loop;
  private final AtomicLong pendingBytes;
  private final NodeWindows windows;
  private final ProducerSequence sequence;
  private final Inbox inbox;
  private final AppendQueue queue;
  private final ArrayDeque<OutgoingBatch> batches = new ArrayDeque<>();

  /** Whether batches are waiting to be resent after a failure. Nothing new is sent meanwhile. */
  private boolean recovering;

  /** Whether the sequence may have a gap, so that the next send must start a new producer epoch. */
  private boolean epochBroken;

  private boolean resendPlanned;
  private boolean tickPlanned;
  private boolean lingerPlanned;
  private long pauseNanos = PAUSE_NANOS_MIN;
  private volatile boolean closed;
  private ErrorCode lastCode = ErrorCode.NO_LEADER;
  private String lastReason = "no leader is known yet";

  Appender(
      int partition,
      TopicView topic,
      ClientSettings settings,
      EventLoop loop,
      AtomicLong pendingBytes,
      NodeWindows windows,
      long producerId) {
    this.partition = partition;
    this.topic = topic;
    this.settings = settings;
    this.loop = loop;
    this.pendingBytes = pendingBytes;
    this.windows = windows;
    inbox = new Inbox(loop, this::drain, a -> end(a, ErrorCode.CLOSED, settings.closedMessage()));
    this.queue = new AppendQueue(settings);
    this.sequence = new ProducerSequence(producerId);
    topic.watchLeader(partition, this::leaderSucceeded);
  }

  /**
   * Queues an append and later completes its future. The caller must already have counted the
   * payload against the limit on pending bytes. Thread-safe.
   */
  void append(PendingAppend append) {
    inbox.put(append);
  }

  private String name() {
    return topic.topic() + "-" + partition;
  }

  private void drain() {
    queue.takeFrom(inbox);
    if (closed) {
      endAll(ErrorCode.CLOSED, settings.closedMessage());
    } else {
      planTick();
      pump();
    }
  }

  /** Sends as many new batches as the limits allow. */
  private void pump() {
    while (!recovering && !queue.isEmpty() && batches.size() < settings.inFlight()) {
      Route route = topic.route(partition);
      if (route == null) {
        recover(ErrorCode.NO_LEADER, topic.whyNoLeader(partition));
        return;
      }
      boolean crowded = windows.inFlight(route.leader()) - batches.size() >= settings.inFlight();
      if (crowded && !batches.isEmpty() && !queue.fillsABatch()) {
        return; // The next reply calls pump() again.
      }
      long lingerNanos = batches.isEmpty() ? 0 : queue.lingerNanos(System.nanoTime());
      if (lingerNanos > 0) {
        planLinger(lingerNanos);
        return;
      }
      int requestsFree = crowded ? 1 : settings.inFlight() - batches.size();
      List<PendingAppend> taken = queue.takeForBatch(requestsFree);
      OutgoingBatch batch = OutgoingBatch.build(taken, sequence);
      if (batch == null) {
        taken.forEach(append -> end(append, ErrorCode.OVERLOADED, "no memory for a batch"));
      } else {
        batches.add(batch);
        send(batch, route);
      }
    }
  }

  private void planLinger(long lingerNanos) {
    if (!lingerPlanned) {
      lingerPlanned = true;
      loop.schedule(this::endLinger, lingerNanos, TimeUnit.NANOSECONDS);
    }
  }

  private void endLinger() {
    lingerPlanned = false;
    pump();
  }

  private void send(OutgoingBatch batch, Route route) {
    int attempt = batch.sent(System.nanoTime());
    long leftNanos = Math.max(1, batch.endNanos() - System.nanoTime());
    Message request = new ProduceRequest(route.topicId(), partition);
    ReplyHandler answer = windows.counted(route.leader(), new Answer(batch, attempt));
    route.leader().request(request, batch.share(), leftNanos + settings.deadlineNanos(), answer);
  }

  /** Handles the outcome of one attempt to send a batch. */
  private final class Answer implements ReplyHandler {
    private final OutgoingBatch batch;
    private final int attempt;

    Answer(OutgoingBatch batch, int attempt) {
      this.batch = batch;
      this.attempt = attempt;
    }

    @Override
    public void replied(Message reply, ByteBuf payload) {
      if (reply instanceof ProduceReply done) {
        committed(batch, done);
      } else if (reply instanceof Failure failure && batch.isCurrent(attempt)) {
        batch.attemptEnded(failure.error().outcomeUnknown());
        refused(batch, failure);
      }
    }

    @Override
    public void notSent(String reason) {
      if (batch.isCurrent(attempt)) {
        batch.attemptEnded(false);
        recover(ErrorCode.NO_LEADER, reason);
      }
    }

    @Override
    public void lost(String reason) {
      if (batch.isCurrent(attempt)) {
        batch.attemptEnded(true);
        recover(ErrorCode.LEADER_CHANGED, reason);
      }
    }
  }

  /** Completes a committed batch. The reply is valid even if it answers an earlier attempt. */
  private void committed(OutgoingBatch batch, ProduceReply reply) {
    if (!batches.remove(batch)) {
      return; // Already failed as "outcome unknown", which covers a late commit.
    }
    batch.attemptEnded(false);
    pauseNanos = PAUSE_NANOS_MIN;
    finish(batch);
    batch.committed(reply.baseOffset(), reply.epoch());
    topic.acknowledgedIn(partition, reply.epoch());
    if (recovering) {
      resendWhenQuiet();
    } else {
      pump();
    }
  }

  private void finish(OutgoingBatch batch) {
    pendingBytes.addAndGet(-batch.payloadBytes());
    batch.release();
  }

  private void refused(OutgoingBatch batch, Failure failure) {
    WireError error = failure.error();
    String reason = error + " " + failure.detail();
    boolean first = batches.peekFirst() == batch;
    switch (error) {
      case RECORD_TOO_LARGE -> giveUp(batch, ErrorCode.RECORD_TOO_LARGE, failure.detail());
      case FORGOTTEN_DUPLICATE -> giveUp(batch, ErrorCode.LEADER_CHANGED, reason);
      case OUT_OF_ORDER_SEQUENCE, STALE_PRODUCER_EPOCH -> {
        if (first && batch.maybeStored()) {
          giveUp(batch, ErrorCode.LEADER_CHANGED, "an earlier batch failed; " + reason);
        } else if (first) {
          epochBroken = true;
        }
        recover(ErrorCode.LEADER_CHANGED, reason);
      }
      case NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND ->
          recover(ErrorCode.NOT_ENOUGH_REPLICAS, reason);
      case UNKNOWN_PARTITION -> recover(ErrorCode.UNKNOWN_PARTITION, reason);
      case STORAGE -> recover(ErrorCode.STORAGE, reason);
      case OVERLOADED -> recover(ErrorCode.OVERLOADED, reason);
      default -> recover(ErrorCode.NO_LEADER, reason);
    }
  }

  /** Fails a batch that is not known to be committed. This leaves a gap in the sequence. */
  private void giveUp(OutgoingBatch batch, ErrorCode code, String message) {
    batches.remove(batch);
    finish(batch);
    batch.failed(code, name() + ": " + message);
    epochBroken = true;
    recovering = true;
    resendWhenQuiet();
  }

  /**
   * Starts a new producer epoch, and moves into it the batches that cannot have been stored. Call
   * this only when no attempt is in flight. A batch that is awaiting its reply cannot be moved, so
   * the moved batches would overtake it.
   */
  private void beginEpoch() {
    epochBroken = false;
    sequence.beginEpoch();
    for (OutgoingBatch batch : batches) {
      if (!batch.maybeStored()) {
        batch.resequence(sequence);
      }
    }
  }

  /** Records a failure, and sends nothing new until the pending batches have been resent. */
  private void recover(ErrorCode code, String reason) {
    lastCode = code;
    lastReason = reason;
    recovering = true;
    resendWhenQuiet();
  }

  private void resendWhenQuiet() {
    if (resendPlanned || batches.stream().anyMatch(OutgoingBatch::awaiting)) {
      return;
    }
    resendPlanned = true;
    loop.schedule(this::refreshAndResend, pauseNanos, TimeUnit.NANOSECONDS);
    pauseNanos = Math.min(PAUSE_NANOS_MAX, pauseNanos * 2);
  }

  private void refreshAndResend() {
    if (!closed) {
      topic.refresh(this::resend);
    }
  }

  private void resend() {
    resendPlanned = false;
    if (closed || endForGood()) {
      return;
    }
    if (!batches.isEmpty() && batches.getFirst().isTooLateToRetry(System.nanoTime(), settings)) {
      giveUp(batches.getFirst(), lastCode, messageAtDeadline());
      return;
    }
    Route route = topic.route(partition);
    if (route == null) {
      recover(ErrorCode.NO_LEADER, topic.whyNoLeader(partition));
      return;
    }
    if (epochBroken) {
      beginEpoch();
    }
    recovering = false;
    for (OutgoingBatch batch : batches) {
      if (recovering) {
        return; // A send failed immediately. The remaining batches wait for the next retry.
      }
      if (!batch.awaiting()) {
        send(batch, route);
      }
    }
    pump();
  }

  /** Fails all appends if no retry can succeed, and returns whether it did. */
  private boolean endForGood() {
    String restoreError = topic.restoreError();
    if (restoreError != null) {
      endAll(ErrorCode.CLOSED, restoreError);
      return true;
    }
    if (topic.certainlyUnknown()) {
      endAll(ErrorCode.UNKNOWN_TOPIC, "no topic " + topic.topic() + "; create it first");
      return true;
    }
    if (topic.lacks(partition)) {
      endAll(
          ErrorCode.UNKNOWN_PARTITION,
          "topic " + topic.topic() + " has " + topic.partitions().size() + " partitions");
      return true;
    }
    return false;
  }

  private void planTick() {
    if (!tickPlanned) {
      tickPlanned = true;
      loop.schedule(this::tick, settings.tickNanos(), TimeUnit.NANOSECONDS);
    }
  }

  /**
   * Fails overdue appends. If the leader is slow to respond, also checks whether it has been
   * replaced.
   */
  private void tick() {
    tickPlanned = false;
    if (closed) {
      return;
    }
    long nowNanos = System.nanoTime();
    while (!batches.isEmpty() && nowNanos - batches.getFirst().endNanos() >= 0) {
      giveUp(batches.getFirst(), codeAtDeadline(), messageAtDeadline());
    }
    queue.removeDue(nowNanos, append -> end(append, codeAtDeadline(), messageAtDeadline()));
    suspect(nowNanos);
    if (!batches.isEmpty() || !queue.isEmpty()) {
      planTick();
    }
  }

  private ErrorCode codeAtDeadline() {
    return recovering ? lastCode : ErrorCode.DEADLINE_EXCEEDED;
  }

  private String messageAtDeadline() {
    return "not acknowledged before its deadline" + (recovering ? "; last: " + lastReason : "");
  }

  /**
   * Looks up the leader if the oldest batch has gone unanswered for too long. If the lookup finds a
   * newer leader epoch, {@link #leaderSucceeded} is called.
   */
  private void suspect(long nowNanos) {
    OutgoingBatch oldest = batches.peekFirst();
    if (oldest != null
        && oldest.awaiting()
        && nowNanos - oldest.firstSentNanos() >= settings.suspicionNanos()) {
      topic.refresh(() -> {});
    }
  }

  /** Stops waiting for a deposed leader, which can no longer commit anything. */
  private void leaderSucceeded() {
    boolean waited = false;
    for (OutgoingBatch batch : batches) {
      if (batch.awaiting()) {
        batch.attemptEnded(true);
        waited = true;
      }
    }
    if (waited) {
      recover(ErrorCode.LEADER_CHANGED, "the leader was deposed");
    }
  }

  private void end(PendingAppend append, ErrorCode code, String message) {
    pendingBytes.addAndGet(-append.payload().length);
    append.completeExceptionally(new NotCommittedException(code, name() + ": " + message));
  }

  private void endAll(ErrorCode code, String message) {
    while (!batches.isEmpty()) {
      OutgoingBatch batch = batches.removeFirst();
      finish(batch);
      batch.failed(code, name() + ": " + message);
    }
    queue.removeAll(append -> end(append, code, message));
    recovering = false;
  }

  /** Fails all pending appends. */
  void close() {
    closed = true;
    queue.takeFrom(inbox);
    endAll(ErrorCode.CLOSED, settings.closedMessage());
  }
}
