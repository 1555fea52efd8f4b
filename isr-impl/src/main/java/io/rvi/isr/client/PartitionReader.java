package io.rvi.isr.client;

import io.netty.buffer.ByteBuf;
import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogRecord;
import io.rvi.api.RequestFailedException;
import io.rvi.client.Operation;
import io.rvi.isr.batch.BatchException;
import io.rvi.isr.batch.BatchReader;
import io.rvi.isr.wire.ClientMessage.ReadReply;
import io.rvi.isr.wire.ClientMessage.ReadRequest;
import io.rvi.isr.wire.Message;
import io.rvi.isr.wire.ReplyHandler;
import io.rvi.isr.wire.SessionMessage.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Sends one client's reads of one partition to the leader. The high watermark that {@link
 * #highWatermark} returns never decreases, whichever replica answers.
 */
final class PartitionReader {
  /** The offset that asks for the high watermark without any records. */
  private static final long HIGH_WATERMARK_ONLY = -1;

  /**
   * The bytes added to a read's size limit to make room for batch headers, so that the read returns
   * as much payload as the caller asked for.
   */
  private static final int OVERHEAD_BYTES = 4 << 10;

  private final IsrLogClient client;
  private final TopicView topic;
  private final int partition;

  /** The greatest high watermark that any replica has reported. Used only on the event loop. */
  private long highWatermark;

  PartitionReader(IsrLogClient client, TopicView topic, int partition) {
    this.client = client;
    this.topic = topic;
    this.partition = partition;
  }

  CompletableFuture<Batch> read(long fromOffset, int maxBytes, Consistency consistency) {
    if (maxBytes < 1) {
      return CompletableFuture.failedFuture(
          new RequestFailedException(
              ErrorCode.INVALID_ARGUMENT, "maxBytes must be 1 or more, not " + maxBytes));
    }
    String what = "read of " + topic.topic() + "-" + partition + " from offset " + fromOffset;
    int bytesMax = Math.min(maxBytes, client.readBytesMax()) + OVERHEAD_BYTES;
    long asked = fromOffset < 0 ? HIGH_WATERMARK_ONLY : fromOffset;
    return client.operate(
        what,
        operation ->
            attempt(
                operation,
                new ReadParameters(asked, bytesMax, consistency),
                (reply, payload) -> read(operation, reply, payload, fromOffset, maxBytes)));
  }

  CompletableFuture<Long> startOffset() {
    return client.operate(
        "start of " + topic.topic() + "-" + partition,
        operation ->
            attempt(
                operation,
                new ReadParameters(HIGH_WATERMARK_ONLY, 0, Consistency.COMMITTED),
                (reply, payload) -> operation.succeed(reply.startOffset())));
  }

  CompletableFuture<Long> highWatermark(Consistency consistency) {
    return client.operate(
        "high watermark of " + topic.topic() + "-" + partition,
        operation ->
            attempt(
                operation,
                new ReadParameters(HIGH_WATERMARK_ONLY, 0, consistency),
                (reply, payload) -> {
                  learn(reply);
                  operation.succeed(highWatermark);
                }));
  }

  private record ReadParameters(long fromOffset, int bytesMax, Consistency consistency) {}

  /** Handles the reply to a successful attempt. */
  private interface Success {
    void accept(ReadReply reply, ByteBuf payload);
  }

  private void learn(ReadReply reply) {
    if (reply.highWatermark() < highWatermark) {
      topic.refresh(() -> {}); // Either a new leader is catching up, or a backup was restored.
    }
    highWatermark = Math.max(highWatermark, reply.highWatermark());
  }

  private void read(
      Operation<Batch> operation, ReadReply reply, ByteBuf payload, long from, int maxBytes) {
    learn(reply);
    if (from < reply.startOffset()) {
      operation.fail(
          ErrorCode.OFFSET_OUT_OF_RANGE,
          "offset "
              + from
              + " of "
              + topic.topic()
              + "-"
              + partition
              + " is outside the readable range ["
              + reply.startOffset()
              + ", "
              + reply.highWatermark()
              + "]");
      return;
    }
    try {
      List<LogRecord> records = new ArrayList<>();
      BatchReader.records(payload.nioBuffer(), from, maxBytes, records);
      operation.succeed(new Batch(from, records, reply.highWatermark()));
    } catch (BatchException | IllegalArgumentException e) {
      operation.again(ErrorCode.STORAGE, "the leader sent damaged records: " + e.getMessage());
    }
  }

  private <T> void attempt(Operation<T> operation, ReadParameters parameters, Success success) {
    Leader leader = topic.leader(partition);
    if (leader == null) {
      refreshAndRetry(operation, null);
      return;
    }
    ReadRequest request =
        new ReadRequest(
            leader.topicId(),
            partition,
            parameters.fromOffset(),
            parameters.bytesMax(),
            parameters.consistency(),
            0);
    long timeoutNanos = Math.min(operation.leftNanos(), client.patienceNanos());
    leader
        .link()
        .request(request, null, timeoutNanos, new Answer<>(operation, parameters, success));
  }

  /**
   * Looks up the leader again and retries the operation. {@code refusal} is the reason why the last
   * attempt was refused, or null if no reason was given.
   */
  private <T> void refreshAndRetry(Operation<T> operation, @Nullable String refusal) {
    topic.refresh(
        () -> {
          RequestFailedException failure = topic.permanentFailure(partition);
          if (failure != null) {
            operation.fail(failure);
          } else {
            operation.again(
                ErrorCode.NO_LEADER, refusal == null ? topic.whyNoLeader(partition) : refusal);
          }
        });
  }

  /** Handles the outcome of one attempt. */
  private final class Answer<T> implements ReplyHandler {
    private final Operation<T> operation;
    private final ReadParameters parameters;
    private final Success success;

    Answer(Operation<T> operation, ReadParameters parameters, Success success) {
      this.operation = operation;
      this.parameters = parameters;
      this.success = success;
    }

    @Override
    public void replied(Message reply, ByteBuf payload) {
      if (reply instanceof ReadReply answer) {
        success.accept(answer, payload);
      } else if (reply instanceof Failure failure) {
        failed(failure);
      } else {
        operation.fail(ErrorCode.INTERNAL, "a read was answered with a " + reply.type());
      }
    }

    private void failed(Failure failure) {
      String reason = failure.error() + " " + failure.detail();
      switch (failure.error()) {
        case OFFSET_OUT_OF_RANGE -> outOfRange(failure.detail());
        case UNSUPPORTED -> operation.fail(ErrorCode.UNSUPPORTED, failure.detail());
        case INVALID_ARGUMENT -> operation.fail(ErrorCode.INVALID_ARGUMENT, failure.detail());
        case NOT_READY, OVERLOADED -> operation.again(ErrorCode.NO_LEADER, reason);
        case STORAGE -> {
          operation.again(ErrorCode.STORAGE, reason);
          topic.refresh(() -> {});
        }
        default -> refreshAndRetry(operation, reason);
      }
    }

    /**
     * Handles an out-of-range reply. The read is retried if the offset is at or below the greatest
     * high watermark seen so far, because the replica may still catch up. Otherwise the read fails.
     */
    private void outOfRange(String detail) {
      if (parameters.fromOffset() <= highWatermark) {
        operation.again(ErrorCode.OFFSET_OUT_OF_RANGE, detail);
        topic.refresh(() -> {}); // Check for a restore: a restored replica never catches up.
      } else {
        operation.fail(ErrorCode.OFFSET_OUT_OF_RANGE, detail);
      }
    }

    @Override
    public void lost(String reason) {
      refreshAndRetry(operation, null);
    }
  }
}
