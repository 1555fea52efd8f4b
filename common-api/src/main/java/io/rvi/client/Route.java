package io.rvi.client;

import io.rvi.api.ErrorCode;
import io.rvi.api.LogException;
import io.rvi.api.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A backend's part of the appends to one partition: the way to the leader, the encoding, and the
 * sequence numbers by which the leader keeps batches in order and stores each at most once. A route
 * neither retries nor watches deadlines. All calls and all completions happen on the loop.
 */
public interface Route {
  /** A numbered batch in the backend's format. */
  interface Encoded {
    /**
     * Sends the batch to the {@link #leader}, behind those sent earlier. The attempt must end,
     * which it may do during this call. Only a change of leader may end it while the batch is still
     * queued on an open connection, because the batch then no longer counts against the client's
     * limits.
     */
    void send(Attempt attempt);

    /**
     * Gives the batch the next numbers of the sequence that has just been started. No attempt can
     * have stored it.
     */
    void renumber();

    /** Frees the batch, which will never be sent again. */
    void release();
  }

  /** The node to which batches go now, or null if it has to be found first. */
  @Nullable NodeId leader();

  /**
   * Looks up the leader, at the start and after a failure. No attempt is in flight.
   *
   * @return a future that completes when {@link #leader} is known, or fails with a {@link
   *     LogException}. After {@link ErrorCode#NO_LEADER} or {@link ErrorCode#DEADLINE_EXCEEDED} the
   *     lookup is repeated. Any other code fails all pending appends.
   */
  CompletableFuture<?> find();

  /**
   * Asks whether a leader that is slow to answer has been replaced. If so, the route ends its
   * attempts, or calls {@link Appender#leaderDeposed}.
   */
  void lookForSuccessor();

  /** Why a lookup that is still running has found no leader, if that is known. */
  Optional<String> obstacle();

  /**
   * Encodes records, and gives them the next sequence numbers.
   *
   * @param offsetMin the {@link Attempt#offsetMin} of the first attempt, for a format that holds it
   * @throws OutOfMemoryError if there is no room for the batch; no numbers have then been used
   */
  Encoded encode(List<byte[]> payloads, long offsetMin);

  /**
   * Lets the leader accept later batches although an earlier one may never reach it. The earlier
   * one must never be stored behind them. No attempt is in flight, and the batches that cannot have
   * been stored are {@linkplain Encoded#renumber renumbered} next, oldest first.
   */
  void startNewSequence();
}
