package io.rvi.raft.client;

import io.rvi.api.Appended;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogException;
import io.rvi.api.NotCommittedException;
import io.rvi.api.UnknownOutcomeException;
import io.rvi.raft.wire.AppendReply;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.jspecify.annotations.Nullable;

/**
 * Sends a client's appends to one partition, as one producer in the partition's producer table.
 *
 * <p>Records wait in a queue until they are sent in a batch. Sent batches stay in a window, in
 * sequence order, until they complete. After a leader failure the whole window is resent in order,
 * and the producer table discards duplicates. A batch whose records have all expired is abandoned
 * with an unknown outcome, and is not resent. It keeps its place in the window and its budget until
 * it is answered or its connection is closed, because it loads the cluster until then. Each batch
 * carries a floor: the lowest sequence number in the window. The floor prevents an abandoned batch
 * from being stored after later ones.
 *
 * <p>Appends wait in an inbox until the {@linkplain Links#sender sender} collects them, so those of
 * a burst share one request without any timer. All other mutable state is confined to the mailbox,
 * a serial executor. Records are sent when the mailbox drains or a batch is full.
 */
final class PartitionAppender {
  private static final Duration PAUSE_STEP = Duration.ofMillis(5);
  private static final int PAUSE_STEPS_MAX = 20;

  /** Under overload, records expire so often that a tick must handle several. */
  private static final Duration TICK_MIN = Duration.ofMillis(1);

  private final String name;
  private final ClientLimits limits;
  private final PendingBudget budget;
  private final NodeWindows.Share share;
  private final Routes routes;
  private final Clock clock;
  private final Executor sender;
  private final PartitionLeaders leaders;
  private final Mailbox mailbox = new Mailbox(this::pump);
  private final UUID producer = UUID.randomUUID();

  /** The appends that the mailbox has yet to see. The budget bounds them. */
  private final Queue<PendingRecord> inbox = new ConcurrentLinkedQueue<>();

  private final AtomicBoolean collectQueued = new AtomicBoolean();

  private final RecordQueue queue;
  private final ArrayDeque<SentBatch> window = new ArrayDeque<>();

  /** The sequence number of the next record to send; starts at 0 and never decreases. */
  private long nextSequence;

  private @Nullable Route route;

  /**
   * The route to a leader that is transferring its leadership. It is set while this appender waits
   * for the new leader.
   */
  private @Nullable Route leaving;

  private boolean lookingUp;
  private boolean ticking;
  private boolean lingering;
  private boolean closed;
  private int losses;
  private String lastFailure = "no leader was found";

  PartitionAppender(
      String name,
      PartitionLeaders leaders,
      ClientLimits limits,
      PendingBudget budget,
      NodeWindows windows,
      Links links,
      Clock clock) {
    this.name = name;
    this.leaders = leaders;
    this.limits = limits;
    this.budget = budget;
    this.share = windows.new Share();
    this.routes = new Routes(leaders, limits, windows, links, clock);
    this.clock = clock;
    this.sender = links.sender();
    this.queue = new RecordQueue(limits);
  }

  CompletableFuture<Appended> append(byte[] payload) {
    if (payload.length > limits.recordBytesMax()) {
      return failed(
          ErrorCode.RECORD_TOO_LARGE,
          "a record of "
              + payload.length
              + " bytes exceeds record.bytes.max, "
              + limits.recordBytesMax()
              + " bytes");
    }
    if (!budget.take(payload.length)) {
      return failed(
          ErrorCode.OVERLOADED,
          "the client has reached pendingBytes, "
              + budget.bytesMax()
              + " bytes; wait until the cluster has answered earlier appends, including expired ones");
    }
    PendingRecord pending = new PendingRecord(payload.clone(), clock.now(), budget);
    inbox.add(pending);
    if (!collectQueued.getAndSet(true)) {
      sender.execute(() -> mailbox.execute(this::collect));
    }
    return pending.future();
  }

  /** Fails all pending appends and closes the connection. */
  void close() {
    mailbox.executeAndWait(
        () -> {
          closed = true;
          collect();
          failAll(ErrorCode.CLOSED, "the client was closed");
          dropRoute();
        });
  }

  private CompletableFuture<Appended> failed(ErrorCode code, String why) {
    return CompletableFuture.failedFuture(new NotCommittedException(code, name + ": " + why));
  }

  private void collect() {
    collectQueued.set(false);
    for (PendingRecord next = inbox.poll(); next != null; next = inbox.poll()) {
      enqueue(next);
    }
  }

  private void enqueue(PendingRecord pending) {
    if (closed) {
      pending.fail(new NotCommittedException(ErrorCode.CLOSED, name + ": the client is closed"));
      return;
    }
    queue.add(pending);
    if (queue.fillsABatch()) {
      pump();
    }
  }

  /** Sends the batches that are due and fit in the window, or looks for a leader. */
  private void pump() {
    tickLater();
    Route to = route;
    if (to == null) {
      share.set(null, 0);
      lookUpLeader();
      return;
    }
    share.set(to.leader().node(), window.size());
    boolean crowded = share.others() >= limits.inFlight();
    while (!queue.isEmpty() && window.size() < limits.inFlight() && isDue(crowded)) {
      if (!(window.isEmpty() ? to.turn().take() : to.turn().mayPipeline())) {
        return;
      }
      List<PendingRecord> records = queue.takeBatch();
      long floor = window.isEmpty() ? nextSequence : window.getFirst().firstSequence();
      SentBatch batch = batch(records, floor);
      if (batch == null) {
        continue;
      }
      nextSequence += records.size();
      window.addLast(batch);
      share.set(to.leader().node(), window.size());
      send(batch, to);
    }
    if (window.isEmpty()) {
      to.turn().release();
    } else if (!crowded && !queue.isEmpty() && window.size() < limits.inFlight()) {
      lingerLater();
    }
  }

  private @Nullable SentBatch batch(List<PendingRecord> records, long floor) {
    try {
      return new SentBatch(producer, nextSequence, floor, records);
    } catch (OutOfMemoryError e) { // The appends must complete even if memory runs out.
      records.forEach(
          record ->
              record.fail(
                  new NotCommittedException(
                      ErrorCode.OVERLOADED, name + ": no memory for a batch; " + e.getMessage())));
      return null;
    }
  }

  /**
   * Whether to send a batch now. If other partitions keep the leader busy ({@code crowded}), a
   * batch that is not full waits until this partition has no batch in flight.
   */
  private boolean isDue(boolean crowded) {
    return window.isEmpty()
        || queue.fillsABatch()
        || (!crowded && clock.now() - queue.first().arrived() >= limits.linger().toNanos());
  }

  private void send(SentBatch batch, Route to) {
    Futures.onEnd(
        to.link()
            .write(
                to.leaders().group(),
                batch.content(window.getFirst().firstSequence(), clock.now())),
        (reply, failure) -> mailbox.execute(() -> answered(batch, to, reply, failure)));
  }

  private void answered(
      SentBatch batch, Route from, @Nullable RaftClientReply reply, @Nullable Throwable failure) {
    if (!window.contains(batch)) {
      return;
    }
    if (from.equals(route)) {
      batch.answered();
    }
    Exception refusal = reply == null ? null : reply.getStateMachineException();
    if (refusal != null && refusal.getCause() instanceof ResourceUnavailableException full) {
      failWithoutRetry(batch, String.valueOf(full.getMessage()));
      return;
    }
    if (reply == null || !reply.isSuccess() || reply.getMessage().getContent().isEmpty()) {
      AttemptFailure attempt = AttemptFailure.of(reply, failure);
      if (attempt.handsOver()) {
        refused(from, attempt);
        forgetAbandoned();
      } else {
        lost(from, attempt);
      }
      return;
    }
    AppendReply answer = AppendReply.parse(reply.getMessage().getContent());
    switch (answer.verdict()) {
      case STORED -> {
        from.turns().responded(batch.sentAt(), clock.now());
        settle(batch, answer);
      }
      case OUT_OF_SEQUENCE -> lost(from, AttemptFailure.outOfSequence());
      case SETTLED -> {
        window.remove(batch);
        fail(batch, ErrorCode.INTERNAL, "the partition forgot this batch's offsets; report this");
      }
    }
  }

  /**
   * Fails a batch for which the leader has no room. A retry would not help, because only an
   * operator can make room.
   */
  private void failWithoutRetry(SentBatch batch, String why) {
    window.remove(batch);
    if (batch.wasResent()) {
      fail(batch, ErrorCode.STORAGE, why);
    } else {
      batch
          .records()
          .forEach(r -> r.fail(new NotCommittedException(ErrorCode.STORAGE, name + ": " + why)));
    }
  }

  private void settle(SentBatch batch, AppendReply answer) {
    losses = 0;
    window.remove(batch);
    long offset = answer.baseOffset();
    for (PendingRecord record : batch.records()) {
      record.succeed(new Appended(offset, answer.epoch()));
      offset++;
    }
  }

  /**
   * Waits for the successor of a leader that is transferring leadership. The connection stays open,
   * because batches that the leader accepted earlier may still be acknowledged.
   */
  private void refused(Route from, AttemptFailure failure) {
    if (from.equals(route) && !from.equals(leaving)) {
      leaving = from;
      lastFailure = failure.what();
      awaitSuccessor(from, clock.now() + limits.leaderCheckDelay().toNanos());
    }
  }

  private void awaitSuccessor(Route from, long until) {
    if (closed || !from.equals(route)) {
      return;
    }
    if (clock.now() - until < 0) {
      from.leaders().lookForNewer(() -> mailbox.execute(() -> checkLeader(clock.now())));
      clock.after(PAUSE_STEP, () -> mailbox.execute(() -> awaitSuccessor(from, until)));
    } else { // No successor appeared, so the old leader may still lead.
      leaving = null;
      resend(from);
    }
  }

  private void resend(Route to) {
    window.stream().filter(batch -> !batch.ended()).forEach(batch -> send(batch, to));
  }

  private void forgetAbandoned() {
    for (Iterator<SentBatch> batches = window.iterator(); batches.hasNext(); ) {
      SentBatch batch = batches.next();
      if (!batch.isInFlight() && batch.ended()) {
        batches.remove();
        batch.records().forEach(PendingRecord::release);
      }
    }
  }

  /** Drops a route on which a batch failed. The window is resent on the next route. */
  private void lost(Route from, AttemptFailure failure) {
    if (!from.equals(route)) { // A late failure from a route that was already dropped.
      return;
    }
    lastFailure = failure.what();
    from.leaders().lost(from.leader(), failure.silent());
    dropRoute();
    if (losses == 0) {
      lookUpLeader();
    } else {
      lookingUp = true;
      clock.after(
          PAUSE_STEP.multipliedBy(Math.min(losses, PAUSE_STEPS_MAX)),
          () ->
              mailbox.execute(
                  () -> {
                    lookingUp = false;
                    lookUpLeader();
                  }));
    }
    losses++;
  }

  private void dropRoute() {
    Route old = route;
    route = null;
    if (old != null) {
      routes.drop(old);
      window.forEach(SentBatch::disconnected);
      forgetAbandoned();
    }
  }

  private void lookUpLeader() {
    if (lookingUp || closed || route != null || (queue.isEmpty() && window.isEmpty())) {
      return;
    }
    lookingUp = true;
    Futures.onEnd(
        routes.open(() -> mailbox.execute(this::pump)),
        (found, failure) -> mailbox.execute(() -> onLookup(found, failure)));
  }

  private void onLookup(@Nullable Route found, @Nullable Throwable failure) {
    lookingUp = false;
    if (found == null) {
      onFailedLookup(failure);
    } else if (closed) {
      routes.drop(found);
    } else {
      route = found;
      resend(found);
    }
  }

  private void onFailedLookup(@Nullable Throwable failure) {
    if (AttemptFailure.root(failure) instanceof LogException known) {
      if (known.code() == ErrorCode.NO_LEADER) {
        lastFailure = known.getMessage();
        lookUpLeader();
      } else {
        failAll(known.code(), known.getMessage());
      }
    } else {
      failAll(ErrorCode.INTERNAL, "looking for a leader failed: " + failure);
    }
  }

  private void lingerLater() {
    if (lingering) {
      return;
    }
    lingering = true;
    long waited = clock.now() - queue.first().arrived();
    clock.after(limits.linger().minusNanos(waited), () -> mailbox.execute(() -> lingering = false));
  }

  private void tickLater() {
    if (ticking || (queue.isEmpty() && window.isEmpty())) {
      return;
    }
    ticking = true;
    Duration left = limits.deadline().minusNanos(longestWaitNanos());
    // Tick within leaderCheckDelay even if the window is empty, because a batch may be sent at any
    // moment.
    Duration wait =
        left.compareTo(limits.leaderCheckDelay()) < 0 ? left : limits.leaderCheckDelay();
    clock.after(wait.compareTo(TICK_MIN) < 0 ? TICK_MIN : wait, () -> mailbox.execute(this::tick));
  }

  private long longestWaitNanos() {
    for (SentBatch batch : window) {
      for (PendingRecord record : batch.records()) {
        if (!record.ended()) {
          return clock.now() - record.arrived();
        }
      }
    }
    return queue.isEmpty() ? 0 : clock.now() - queue.first().arrived();
  }

  private void tick() {
    ticking = false;
    long now = clock.now();
    long oldest = now - limits.deadline().toNanos();
    while (!queue.isEmpty() && queue.first().arrived() - oldest <= 0) {
      queue.takeFirst().fail(new NotCommittedException(lateCode(), lateText("was not sent")));
    }
    for (SentBatch batch : window) {
      for (PendingRecord record : batch.records()) {
        if (!record.ended() && record.arrived() - oldest <= 0) {
          if (!batch.isInFlight()) {
            record.release();
          }
          record.abandon(new UnknownOutcomeException(lateCode(), lateText("was sent")));
        }
      }
    }
    forgetAbandoned();
    checkLeader(now);
  }

  /** Switches to a newer leader if one is known, or looks for one if a batch is overdue. */
  private void checkLeader(long now) {
    Route to = route;
    if (to == null || window.isEmpty()) {
      return;
    }
    Leader newest = to.leaders().known();
    if (newest != null && newest.term() > to.leader().term()) {
      lost(to, AttemptFailure.superseded(newest));
    } else if (now - window.getFirst().sentAt() >= limits.leaderCheckDelay().toNanos()) {
      to.turn().stalled();
      to.leaders().lookForNewer(() -> mailbox.execute(() -> checkLeader(clock.now())));
    }
  }

  private ErrorCode lateCode() {
    return route == null ? ErrorCode.NO_LEADER : ErrorCode.DEADLINE_EXCEEDED;
  }

  private String lateText(String how) {
    boolean isWaiting = route != null && losses == 0 && !route.equals(leaving);
    String why =
        leaders
            .obstacle()
            .orElse(isWaiting ? "the leader has not answered, and may be overloaded" : lastFailure);
    return name + ": the record " + how + ", and request.deadline passed; " + why;
  }

  private void failAll(ErrorCode code, String why) {
    while (!queue.isEmpty()) {
      queue.takeFirst().fail(new NotCommittedException(code, name + ": " + why));
    }
    window.forEach(batch -> fail(batch, code, why));
    window.clear();
  }

  private void fail(SentBatch batch, ErrorCode code, String why) {
    batch.records().forEach(r -> r.fail(new UnknownOutcomeException(code, name + ": " + why)));
  }
}
