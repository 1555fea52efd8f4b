package io.rvi.raft.client;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.jspecify.annotations.Nullable;

/**
 * Why one attempt of a request failed. All of these failures are retriable.
 *
 * @param what a description for error messages
 * @param silent whether the request timed out
 * @param handsOver whether the leader rejected the request because it is transferring leadership
 */
record AttemptFailure(String what, boolean silent, boolean handsOver) {
  /** Classifies an unsuccessful reply, or the exception of a request that got no reply. */
  static AttemptFailure of(@Nullable RaftClientReply reply, @Nullable Throwable failure) {
    Throwable root = root(failure);
    if (root != null) {
      return new AttemptFailure("last attempt: " + root, root instanceof TimeoutIOException, false);
    }
    return new AttemptFailure(
        "last attempt: " + (reply == null ? "no reply" : reply.getException()),
        false,
        reply != null && reply.getLeaderSteppingDownException() != null);
  }

  /** Unwraps {@link CompletionException} and {@link ExecutionException}. */
  private static @Nullable Throwable root(@Nullable Throwable failure) {
    Throwable root = failure;
    while ((root instanceof CompletionException || root instanceof ExecutionException)
        && root.getCause() != null) {
      root = root.getCause();
    }
    return root;
  }
}
