package io.rvi.client;

import io.rvi.api.Appended;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogException;
import io.rvi.api.NotCommittedException;
import io.rvi.api.UnknownOutcomeException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A batch in a partition's window, and what is known about its outcome. */
final class OutgoingBatch {
  private final List<PendingAppend> appends;
  private final long payloadBytes;
  private final Route.Encoded encoded;
  private final long firstSentNanos;

  /** The attempt whose end the client waits for, if any. */
  private @Nullable Attempt awaited;

  /** Whether an attempt that has ended may have stored the batch. Once true, it stays true. */
  private boolean mayBeStored;

  /**
   * The lowest offset at which the batch can be stored. It is fixed once the batch may be stored.
   */
  private long offsetMin;

  private boolean hasFailed;

  OutgoingBatch(
      List<PendingAppend> appends, long payloadBytes, Route.Encoded encoded, long firstSentNanos) {
    this.appends = appends;
    this.payloadBytes = payloadBytes;
    this.encoded = encoded;
    this.firstSentNanos = firstSentNanos;
  }

  /** The batch's deadline, which is the deadline of its first append. */
  long endNanos() {
    return appends.get(0).endNanos();
  }

  int count() {
    return appends.size();
  }

  long offsetMin() {
    return offsetMin;
  }

  long firstSentNanos() {
    return firstSentNanos;
  }

  boolean isInFlight() {
    return awaited != null;
  }

  boolean mayBeStored() {
    return mayBeStored;
  }

  /** Whether the appends have failed. The batch must then not be sent again. */
  boolean hasFailed() {
    return hasFailed;
  }

  void send(Attempt attempt, long committedEnd) {
    if (!mayBeStored) {
      offsetMin = committedEnd;
    }
    awaited = attempt;
    encoded.send(attempt);
  }

  /** Ends a failed attempt. Returns false if the client no longer waited for it. */
  boolean end(Attempt attempt, Attempt.Stored stored) {
    if (awaited != attempt) {
      return false;
    }
    awaited = null;
    mayBeStored |= stored == Attempt.Stored.MAYBE;
    return true;
  }

  /** Stops waiting for the attempt in flight, if any. */
  void stopWaiting() {
    mayBeStored |= isInFlight();
    awaited = null;
  }

  /** Moves the batch to a new sequence, unless it may be stored under its present numbers. */
  void renumberIfUnstored() {
    if (!mayBeStored) {
      encoded.renumber();
    }
  }

  /** Frees the batch's memory. Call it before completing appends whose callbacks may need that. */
  void release(Budget budget) {
    stopWaiting();
    budget.give(appends.size(), payloadBytes);
    encoded.release();
  }

  void complete(long baseOffset, long epoch) {
    for (int i = 0; i < appends.size(); i++) {
      appends.get(i).complete(new Appended(baseOffset + i, epoch));
    }
  }

  /** Fails the appends, unless they have already failed. */
  void fail(ErrorCode code, String message) {
    if (hasFailed) {
      return;
    }
    hasFailed = true;
    LogException failure =
        mayBeStored || isInFlight()
            ? new UnknownOutcomeException(code, message)
            : new NotCommittedException(code, message);
    appends.forEach(append -> append.completeExceptionally(failure));
  }
}
