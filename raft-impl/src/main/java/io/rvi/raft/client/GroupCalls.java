package io.rvi.raft.client;

import io.rvi.api.ErrorCode;
import io.rvi.api.LogException;
import io.rvi.client.Loop;
import io.rvi.client.Operation;
import io.rvi.client.Pipeline;
import io.rvi.raft.link.NodeLink;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/** Runs requests to a group's leader as operations. The requests must be idempotent. */
final class GroupCalls {
  private final Links links;
  private final Pipeline pipeline;

  GroupCalls(Links links, Pipeline pipeline) {
    this.links = links;
    this.pipeline = pipeline;
  }

  /**
   * A request, and the meaning of its reply.
   *
   * @param send sends one attempt
   * @param accept parses a reply; returns null to retry, or throws a {@link LogException} to fail
   */
  record Call<T>(
      BiFunction<NodeLink, RaftGroupId, CompletableFuture<RaftClientReply>> send,
      Function<ByteString, @Nullable T> accept) {}

  /**
   * Runs several steps as one operation. Thread-safe.
   *
   * @param obstacle supplies the reason why no leader was found, if known
   * @param steps starts the steps on the loop, given their deadline
   */
  <T> CompletableFuture<T> bounded(
      String what, Supplier<Optional<String>> obstacle, LongFunction<CompletableFuture<T>> steps) {
    long deadline = pipeline.deadline();
    return pipeline.operate(
        what,
        deadline,
        obstacle,
        operation -> then(operation, steps.apply(deadline), operation::succeed));
  }

  /** Repeats a call, as one step of an operation, until a reply is accepted. */
  <T> CompletableFuture<T> untilAnswered(
      String what, LeaderTracker leaders, long deadline, Call<T> call) {
    return pipeline.operate(
        what,
        deadline,
        leaders::obstacle,
        operation -> attempt(operation, leaders, deadline, call));
  }

  /** Makes one attempt of an operation at the group's present leader. */
  <T> void attempt(Operation<T> operation, LeaderTracker leaders, long deadline, Call<T> call) {
    then(operation, leaders.find(deadline), leader -> send(operation, leaders, leader, call));
  }

  /** Continues an operation with the result of a step, or ends it with the step's failure. */
  static <S> void then(Operation<?> operation, CompletableFuture<S> step, Consumer<S> next) {
    Futures.onEnd(
        step.thenAccept(next),
        (done, failure) -> {
          if (failure != null) {
            operation.fail(failure);
          }
        });
  }

  private <T> void send(
      Operation<T> operation, LeaderTracker leaders, Leader leader, Call<T> call) {
    CompletableFuture<RaftClientReply> end = new CompletableFuture<>();
    Futures.forward(call.send().apply(links.shared(leader.node()), leaders.group()), end);
    watchLeader(leaders, leader, end);
    CompletableFuture<Optional<T>> accepted =
        end.handle(
            (reply, failure) -> {
              T value =
                  reply == null || !reply.isSuccess()
                      ? null
                      : call.accept().apply(reply.getMessage().getContent());
              if (value == null) {
                AttemptFailure failed = AttemptFailure.of(reply, failure);
                leaders.lost(leader, failed.silent());
                operation.again(ErrorCode.DEADLINE_EXCEEDED, failed.what());
              }
              return Optional.ofNullable(value);
            });
    then(operation, accepted, value -> value.ifPresent(operation::succeed));
  }

  /** Periodically looks for a newer leader while an attempt is unanswered, and then fails it. */
  private void watchLeader(LeaderTracker leaders, Leader asked, CompletableFuture<?> end) {
    long periodNanos = pipeline.settings().suspicionNanos();
    Runnable leaveIfSuperseded =
        () -> {
          if (leaders.knowsSuccessorOf(asked)) {
            end.completeExceptionally(new IOException(asked.node() + " no longer leads"));
          }
        };
    Loop.Timer check =
        pipeline
            .loop()
            .after(
                periodNanos,
                () -> {
                  watchLeader(leaders, asked, end);
                  leaders.lookForNewer(periodNanos, leaveIfSuperseded);
                  leaveIfSuperseded.run();
                });
    Futures.onEnd(end, (reply, failure) -> check.cancel());
  }
}
