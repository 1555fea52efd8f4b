package io.rvi.isr.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.rvi.api.Appended;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogException;
import io.rvi.api.NotCommittedException;
import io.rvi.api.UnknownOutcomeException;
import io.rvi.isr.batch.BatchBytes;
import io.rvi.isr.batch.BatchWriter;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A batch that has been built but has not completed. Once a leader may have stored the batch, every
 * further attempt sends the same bytes.
 */
final class OutgoingBatch {
  private final List<PendingAppend> appends;
  private final long payloadBytes;
  private final ByteBuf bytes;
  private long firstSequence;

  /** The number of the latest attempt. The client no longer waits for replies to earlier ones. */
  private int attempt;

  /** Whether the client is still waiting for the reply to the latest attempt. */
  private boolean awaiting;

  /** Whether any attempt may have stored the batch. Once true, it stays true. */
  private boolean maybeStored;

  /** When the first attempt was made; undefined before that. */
  private long firstSentNanos;

  private OutgoingBatch(List<PendingAppend> appends, long payloadBytes, ByteBuf bytes) {
    this.appends = appends;
    this.payloadBytes = payloadBytes;
    this.bytes = bytes;
  }

  /**
   * Builds a batch and assigns its sequence numbers.
   *
   * @return null if there is not enough memory, in which case nothing has changed
   */
  static @Nullable OutgoingBatch build(List<PendingAppend> appends, ProducerSequence sequence) {
    long payloadBytes = 0;
    for (PendingAppend append : appends) {
      payloadBytes += append.payload().length;
    }
    int size =
        Math.toIntExact(
            BatchBytes.HEADER_BYTES
                + payloadBytes
                + (long) appends.size() * BatchBytes.RECORD_OVERHEAD_BYTES);
    ByteBuf bytes;
    try {
      bytes = PooledByteBufAllocator.DEFAULT.directBuffer(size, size);
    } catch (OutOfMemoryError e) {
      return null;
    }
    ByteBuffer target = bytes.internalNioBuffer(0, size);
    int start = target.position();
    BatchWriter writer = new BatchWriter(target);
    for (PendingAppend append : appends) {
      writer.add(append.payload());
    }
    OutgoingBatch batch = new OutgoingBatch(appends, payloadBytes, bytes);
    batch.firstSequence = sequence.take(appends.size());

    writer.finish(sequence.producerId(), sequence.epoch(), batch.firstSequence);
    assert target.position() - start == size;
    bytes.writerIndex(size);
    return batch;
  }

  /** Assigns new sequence numbers. Allowed only if no leader can have stored the batch. */
  void resequence(ProducerSequence sequence) {
    if (maybeStored || awaiting) {
      throw new IllegalStateException("a batch that may be stored keeps its place");
    }
    firstSequence = sequence.take(appends.size());
    ByteBuffer target = bytes.internalNioBuffer(0, bytes.readableBytes());
    BatchWriter.identify(
        target, target.position(), sequence.producerId(), sequence.epoch(), firstSequence);
  }

  /** Returns a retained view of the batch's bytes for one attempt. Sending the view releases it. */
  ByteBuf share() {
    return bytes.retainedDuplicate();
  }

  long payloadBytes() {
    return payloadBytes;
  }

  /** The batch's deadline, which is the deadline of its first append. */
  long endNanos() {
    return appends.get(0).endNanos();
  }

  /**
   * Whether the batch is known not to be stored, and its deadline is too close for a retry. If the
   * reply to a retry missed the deadline, the records would fail with an unknown outcome instead of
   * failing as not committed.
   */
  boolean isTooLateToRetry(long nowNanos, ClientSettings settings) {
    return !maybeStored && !awaiting && endNanos() - nowNanos < 2 * settings.tickNanos();
  }

  boolean awaiting() {
    return awaiting;
  }

  boolean maybeStored() {
    return maybeStored;
  }

  long firstSentNanos() {
    return firstSentNanos;
  }

  /** Records a new attempt and returns its number. */
  int sent(long nowNanos) {
    awaiting = true;
    if (attempt == 0) {
      firstSentNanos = nowNanos;
    }
    return ++attempt;
  }

  boolean isCurrent(int sentAttempt) {
    return awaiting && attempt == sentAttempt;
  }

  /** Records that the latest attempt has ended, or that the client has stopped waiting for it. */
  void attemptEnded(boolean mayHaveStored) {
    awaiting = false;
    maybeStored |= mayHaveStored;
  }

  /** Completes all appends with their offsets. */
  void committed(long baseOffset, long epoch) {
    for (int i = 0; i < appends.size(); i++) {
      appends.get(i).complete(new Appended(baseOffset + i, epoch));
    }
  }

  /**
   * Fails all appends of the batch. They fail with an unknown outcome if the batch may have been
   * stored, and as not committed otherwise.
   */
  void failed(ErrorCode code, String message) {
    LogException failure =
        maybeStored || awaiting
            ? new UnknownOutcomeException(code, message)
            : new NotCommittedException(code, message);
    for (PendingAppend append : appends) {
      append.completeExceptionally(failure);
    }
  }

  void release() {
    bytes.release();
  }
}
