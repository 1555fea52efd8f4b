package io.rvi.raft.fence;

import io.rvi.raft.ratis.Handoffs;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.function.CheckedSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Orders the appends and votes that reach one replica, and delays each acknowledgement until the
 * entries are flushed.
 *
 * <p>Ratis 3.3.0 checks the leader's term under its lock but appends outside it, so a delayed
 * append can truncate what a later leader committed. This class ensures that <b>no message raises
 * the term while an append is in flight</b>. Ratis itself suspends the election timer for that
 * time.
 *
 * <p>This backend disables {@code append-entries.compose.enabled} by default. Ratis can then report
 * success before the flush, both for writes that follow a truncation and for entries that it
 * already has in memory. This class <b>reports success only once the flush index covers the
 * entries</b>. While a truncation is queued, the flush index still counts the entries that are
 * about to be removed. That is harmless for a batch of new entries, which completes only after the
 * truncation. A batch that overlaps the log could be acknowledged too early, so it waits for the
 * earlier appends.
 *
 * <p>In steady state nothing waits. A wait that exceeds the request timeout fails the request, and
 * its sender retries. Thread-safe.
 */
final class AppendFence {
  private static final Executor NEXT_POLL =
      CompletableFuture.delayedExecutor(2, TimeUnit.MILLISECONDS);

  private final ReentrantLock delivery = new ReentrantLock();
  private final long timeoutNanos;

  /** Completes once every delivered append has succeeded or failed. Written under the lock. */
  private volatile CompletableFuture<?> inFlight = CompletableFuture.completedFuture(null);

  AppendFence(long timeoutNanos) {
    this.timeoutNanos = timeoutNanos;
  }

  CompletableFuture<AppendEntriesReplyProto> append(
      RaftServer.Division replica, AppendEntriesRequestProto request) throws IOException {
    RaftLog log = replica.getRaftLog();
    if (request.getEntriesCount() == 0) {
      return heartbeat(replica, request);
    }
    lock();
    try {
      if (canAdvanceTerm(replica, request) || overlaps(replica, request)) {
        drain();
      }
      CompletableFuture<AppendEntriesReplyProto> flushed =
          ResentEntries.deliver(replica, withVerifiedCommit(log, request))
              .thenCompose(reply -> whenFlushed(log, reply));
      inFlight = inFlight.isDone() ? flushed : CompletableFuture.allOf(inFlight, flushed);
      return flushed;
    } finally {
      delivery.unlock();
    }
  }

  /**
   * Runs a call while no vote can begin. Returns null at once if a vote or an append holds the
   * fence's lock.
   */
  <T> @Nullable T ifFree(Supplier<@Nullable T> call) {
    if (!delivery.tryLock()) {
      return null;
    }
    try {
      return call.get();
    } finally {
      delivery.unlock();
    }
  }

  /** Runs a call that may raise the term, with no append in flight. */
  <T> T exclusively(CheckedSupplier<T, IOException> call) throws IOException {
    lock();
    try {
      drain();
      return call.get();
    } finally {
      delivery.unlock();
    }
  }

  private CompletableFuture<AppendEntriesReplyProto> heartbeat(
      RaftServer.Division replica, AppendEntriesRequestProto request) throws IOException {
    RaftLog log = replica.getRaftLog();
    CheckedSupplier<CompletableFuture<AppendEntriesReplyProto>, IOException> deliver =
        () -> Handoffs.deliver(replica, withVerifiedCommit(log, request));
    return (canAdvanceTerm(replica, request) ? exclusively(deliver) : deliver.get())
        .thenApply(reply -> withMatchIndex(log, request, reply));
  }

  /**
   * Whether a batch overlaps the replica's log. The configuration's index counts too, because Ratis
   * can apply a voter change while its entry is still queued and not yet in the log.
   */
  private static boolean overlaps(RaftServer.Division replica, AppendEntriesRequestProto request) {
    long first = request.getEntries(0).getIndex();
    return first < replica.getRaftLog().getNextIndex()
        || first <= replica.getRaftConf().getLogEntryIndex();
  }

  /**
   * Whether a request can raise the replica's term, either directly or by starting a joining
   * replica's election timer. That timer does not wait for earlier appends.
   */
  private static boolean canAdvanceTerm(
      RaftServer.Division replica, AppendEntriesRequestProto request) {
    DivisionInfo info = replica.getInfo();
    return request.getLeaderTerm() > info.getCurrentTerm()
        || (!request.getInitializing() && info.getLifeCycleState() == LifeCycle.State.STARTING);
  }

  /**
   * Limits the request's commit index to the last entry that the request proves to match the
   * leader's log. If a request has no previous entry, Ratis would commit one entry beyond that
   * point. If the extra entry came from a deposed leader, the replica could never replace it.
   */
  private static AppendEntriesRequestProto withVerifiedCommit(
      RaftLog log, AppendEntriesRequestProto request) {
    long verified = Math.max(request.getEntriesCount() - 1L, log.getLastCommittedIndex());
    return request.hasPreviousLog() || request.getLeaderCommit() <= verified
        ? request
        : request.toBuilder().setLeaderCommit(verified).build();
  }

  /**
   * Adds the match index to a heartbeat's reply if no append is in flight and the log is flushed up
   * to the heartbeat's previous entry. The reply then acknowledges the entries up to that one
   * again. Ratis acknowledges entries only in the reply to their batch. If that reply were lost in
   * an idle group, a voter change would wait forever.
   */
  private AppendEntriesReplyProto withMatchIndex(
      RaftLog log, AppendEntriesRequestProto heartbeat, AppendEntriesReplyProto reply) {
    long previous = heartbeat.getPreviousLog().getIndex();
    // Check the lock before inFlight, because an append is added to inFlight before it releases the
    // lock.
    boolean delivering = delivery.isLocked() && !delivery.isHeldByCurrentThread();
    boolean flushed = !delivering && inFlight.isDone() && log.getFlushIndex() >= previous;
    return flushed && heartbeat.hasPreviousLog() && reply.getResult() == AppendResult.SUCCESS
        ? reply.toBuilder().setMatchIndex(previous).build()
        : reply;
  }

  private CompletableFuture<AppendEntriesReplyProto> whenFlushed(
      RaftLog log, AppendEntriesReplyProto reply) {
    CompletableFuture<AppendEntriesReplyProto> result = new CompletableFuture<>();
    poll(log, reply, result, System.nanoTime() + timeoutNanos);
    return result;
  }

  /** Polls the flush index, because Ratis has no notification for a completed flush. */
  private static void poll(
      RaftLog log,
      AppendEntriesReplyProto reply,
      CompletableFuture<AppendEntriesReplyProto> result,
      long deadline) {
    if (reply.getResult() != AppendResult.SUCCESS || log.getFlushIndex() >= reply.getMatchIndex()) {
      result.complete(reply);
    } else if (System.nanoTime() - deadline > 0) {
      result.completeExceptionally(
          new IOException("entry " + reply.getMatchIndex() + " is not flushed yet"));
    } else {
      NEXT_POLL.execute(() -> poll(log, reply, result, deadline));
    }
  }

  private void lock() throws IOException {
    try {
      if (!delivery.tryLock(timeoutNanos, TimeUnit.NANOSECONDS)) {
        throw new IOException("an earlier append or vote is still being delivered");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for an earlier append or vote", e);
    }
  }

  private void drain() throws IOException {
    try {
      // A failed append has been reported to its own sender, so only wait for its completion here.
      inFlight.handle((reply, failure) -> true).get(timeoutNanos, TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("earlier appends are still in flight", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for earlier appends", e);
    }
  }
}
