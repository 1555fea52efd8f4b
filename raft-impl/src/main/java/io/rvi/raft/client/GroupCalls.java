package io.rvi.raft.client;

import io.rvi.api.ErrorCode;
import io.rvi.api.LogException;
import io.rvi.api.RequestFailedException;
import io.rvi.raft.link.NodeLink;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to a group's leader and retries them until they succeed or their deadline passes.
 * The requests must be idempotent.
 */
final class GroupCalls {
  private static final Duration PAUSE = Duration.ofMillis(10);

  private final Links links;
  private final Clock clock;
  private final ClientLimits limits;

  /** The operations that {@link #close} must fail, each under a unique key. */
  private final Map<Object, CompletableFuture<?>> pending = new ConcurrentHashMap<>();

  private volatile boolean closed;

  GroupCalls(Links links, Clock clock, ClientLimits limits) {
    this.links = links;
    this.clock = clock;
    this.limits = limits;
  }

  /** Sends one attempt of a request. */
  interface Attempt {
    CompletableFuture<RaftClientReply> send(NodeLink link, LeaderTracker leaders);
  }

  /** The deadline of an operation that starts now, in {@link Clock#now} time. */
  long deadline() {
    return clock.now() + limits.deadline().toNanos();
  }

  /**
   * Starts an operation, and fails it if its deadline passes or the client is closed first.
   *
   * @param what names the operation in error messages
   * @param obstacle supplies the reason why no leader was found, if known. It is called when the
   *     deadline passes.
   */
  <T> CompletableFuture<T> bounded(
      String what,
      long deadline,
      Supplier<Optional<String>> obstacle,
      Supplier<CompletableFuture<T>> start) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    Object key = new Object();
    pending.put(key, answer);
    Futures.onEnd(answer, (value, failure) -> pending.remove(key));
    if (closed) {
      answer.completeExceptionally(closed(what));
      return answer;
    }
    clock.limit(
        answer,
        deadline,
        () ->
            new RequestFailedException(
                ErrorCode.DEADLINE_EXCEEDED,
                what
                    + ": no response within request.deadline"
                    + obstacle.get().map(why -> "; " + why).orElse("")));
    Futures.onEnd(
        started(start),
        (value, failure) -> {
          if (failure == null) {
            answer.complete(value);
          } else {
            answer.completeExceptionally(typed(what, failure));
          }
        });
    return answer;
  }

  private static <T> CompletableFuture<T> started(Supplier<CompletableFuture<T>> start) {
    try {
      return start.get();
    } catch (LogException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Sends a request to the current leader until a reply is accepted or the deadline passes.
   *
   * @param accept parses a reply; returns null to retry, or throws a {@link LogException} to fail
   */
  <T> CompletableFuture<T> untilAnswered(
      LeaderTracker leaders,
      long deadline,
      Attempt attempt,
      Function<ByteString, @Nullable T> accept) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    attempt(new Call<>(leaders, deadline, attempt, accept, answer));
    return answer;
  }

  /** Fails all pending operations, and any that start later. */
  void close() {
    closed = true;
    pending.values().forEach(future -> future.completeExceptionally(closed("pending request")));
  }

  private record Call<T>(
      LeaderTracker leaders,
      long deadline,
      Attempt attempt,
      Function<ByteString, @Nullable T> accept,
      CompletableFuture<T> answer) {}

  private <T> void attempt(Call<T> call) {
    if (closed || call.answer().isDone()) {
      return;
    }
    Futures.onEnd(
        call.leaders().find(call.deadline()),
        (leader, failure) -> {
          if (leader == null) {
            call.answer().completeExceptionally(noLeader(failure));
          } else {
            send(call, leader);
          }
        });
  }

  private static Throwable noLeader(@Nullable Throwable failure) {
    return failure == null ? new IllegalStateException("a search that found nothing") : failure;
  }

  private <T> void send(Call<T> call, Leader leader) {
    CompletableFuture<RaftClientReply> end = new CompletableFuture<>();
    Futures.forward(call.attempt().send(links.shared(leader.node()), call.leaders()), end);
    Futures.onEnd(end, (reply, failure) -> onReply(call, leader, reply, failure));
    scheduleLeaderCheck(call.leaders(), leader, end);
  }

  /**
   * Periodically looks for a newer leader while an attempt is unanswered. Fails the attempt if a
   * newer leader is found.
   */
  private void scheduleLeaderCheck(LeaderTracker leaders, Leader asked, CompletableFuture<?> end) {
    clock.unlessEnded(
        end,
        limits.leaderCheckDelay(),
        () -> {
          leaders.lookForNewer(
              limits.leaderCheckDelay(), () -> leaveIfSuperseded(leaders, asked, end));
          leaveIfSuperseded(leaders, asked, end);
          scheduleLeaderCheck(leaders, asked, end);
        });
  }

  private static void leaveIfSuperseded(
      LeaderTracker leaders, Leader asked, CompletableFuture<?> end) {
    Leader newest = leaders.known();
    if (newest != null && newest.term() > asked.term()) {
      end.completeExceptionally(new IOException(newest.node() + " leads meanwhile"));
    }
  }

  private <T> void onReply(
      Call<T> call, Leader leader, @Nullable RaftClientReply reply, @Nullable Throwable failure) {
    try {
      T value =
          reply == null || !reply.isSuccess()
              ? null
              : call.accept().apply(reply.getMessage().getContent());
      if (value != null) {
        call.answer().complete(value);
        return;
      }
    } catch (LogException e) {
      call.answer().completeExceptionally(e);
      return;
    }
    call.leaders().lost(leader, AttemptFailure.of(reply, failure).silent());
    if (clock.now() - call.deadline() >= 0) {
      call.answer()
          .completeExceptionally(
              new RequestFailedException(
                  ErrorCode.DEADLINE_EXCEEDED, AttemptFailure.of(reply, failure).what()));
    } else {
      clock.after(PAUSE, () -> attempt(call));
    }
  }

  private static RequestFailedException closed(String what) {
    return new RequestFailedException(ErrorCode.CLOSED, what + ": the client was closed");
  }

  private static Throwable typed(String what, Throwable failure) {
    Throwable root = AttemptFailure.root(failure);
    return root instanceof LogException
        ? root
        : new RequestFailedException(
            ErrorCode.INTERNAL, what + " failed: " + root + "; report this", root);
  }
}
