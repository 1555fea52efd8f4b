package io.rvi.isr.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogException;
import io.rvi.api.NodeId;
import io.rvi.api.RequestFailedException;
import io.rvi.client.Attempt;
import io.rvi.client.Attempt.Stored;
import io.rvi.client.ClientSettings;
import io.rvi.client.Route;
import io.rvi.isr.batch.BatchBytes;
import io.rvi.isr.batch.BatchWriter;
import io.rvi.isr.wire.ClientMessage.ProduceReply;
import io.rvi.isr.wire.ClientMessage.ProduceRequest;
import io.rvi.isr.wire.ClientMessage.UnknownProducerReply;
import io.rvi.isr.wire.Message;
import io.rvi.isr.wire.ReplyHandler;
import io.rvi.isr.wire.SessionMessage.Failure;
import io.rvi.isr.wire.WireError;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Carries one client's batches to a partition's leader, which recognises duplicates by producer id,
 * producer epoch and sequence number. Used only on the event loop.
 *
 * <p>Records are numbered from 0 in each producer epoch. The leader refuses a gap, so a new
 * sequence is a new epoch. Once the leader has stored a batch of that epoch, it refuses all earlier
 * ones.
 */
final class PartitionRoute implements Route {
  private final TopicView topic;
  private final int partition;
  private final long producerId;

  /** How long to wait for a leader that answers pings. It outlasts the deadline of any batch. */
  private final long timeoutNanos;

  private int producerEpoch;
  private long nextSequence;

  PartitionRoute(TopicView topic, int partition, long producerId, ClientSettings settings) {
    this.topic = topic;
    this.partition = partition;
    this.producerId = producerId;
    this.timeoutNanos = 2 * settings.deadlineNanos();
  }

  @Override
  public @Nullable NodeId leader() {
    Leader leader = topic.leader(partition);
    return leader == null ? null : new NodeId(leader.link().node());
  }

  @Override
  public CompletableFuture<?> find() {
    CompletableFuture<Void> found = new CompletableFuture<>();
    topic.refresh(
        () -> {
          LogException failure = topic.permanentFailure(partition);
          if (failure != null) {
            found.completeExceptionally(failure);
          } else if (leader() == null) {
            found.completeExceptionally(
                new RequestFailedException(ErrorCode.NO_LEADER, topic.whyNoLeader(partition)));
          } else {
            found.complete(null);
          }
        });
    return found;
  }

  /** If the refresh finds a later epoch, the view tells the appender, which watches the leader. */
  @Override
  public void lookForSuccessor() {
    topic.refresh(() -> {});
  }

  @Override
  public Optional<String> obstacle() {
    return Optional.empty(); // A lookup is one round of requests, and fails with the reason.
  }

  @Override
  public Encoded encode(List<byte[]> payloads, long offsetMin) {
    int size = BatchBytes.HEADER_BYTES;
    for (byte[] payload : payloads) {
      size += BatchBytes.RECORD_OVERHEAD_BYTES + payload.length;
    }
    ByteBuf bytes = PooledByteBufAllocator.DEFAULT.directBuffer(size, size);
    BatchWriter writer = new BatchWriter(bytes.internalNioBuffer(0, size));
    for (byte[] payload : payloads) {
      writer.add(payload);
    }
    writer.finish(producerId, producerEpoch, takeSequence(payloads.size()));
    return new Batch(bytes.writerIndex(size), payloads.size());
  }

  private long takeSequence(int count) {
    nextSequence += count;
    return nextSequence - count;
  }

  @Override
  public void startNewSequence() {
    producerEpoch++;
    nextSequence = 0;
  }

  private final class Batch implements Encoded {
    private final ByteBuf bytes;
    private final int count;

    Batch(ByteBuf bytes, int count) {
      this.bytes = bytes;
      this.count = count;
    }

    @Override
    public void send(Attempt attempt) {
      Leader leader = Objects.requireNonNull(topic.leader(partition));
      Message request = new ProduceRequest(leader.topicId(), partition, attempt.offsetMin());
      leader.link().request(request, bytes.retainedDuplicate(), timeoutNanos, new Answer(attempt));
    }

    @Override
    public void renumber() {
      ByteBuffer target = bytes.internalNioBuffer(0, bytes.readableBytes());
      BatchWriter.identify(
          target, target.position(), producerId, producerEpoch, takeSequence(count));
    }

    @Override
    public void release() {
      bytes.release();
    }
  }

  /** Translates the outcome of a request into that of its attempt. */
  private final class Answer implements ReplyHandler {
    private final Attempt attempt;

    Answer(Attempt attempt) {
      this.attempt = attempt;
    }

    @Override
    public void replied(Message reply, ByteBuf payload) {
      if (reply instanceof ProduceReply done) {
        attempt.committed(done.baseOffset(), done.epoch());
        topic.acknowledgedIn(partition, done.epoch());
      } else if (reply instanceof UnknownProducerReply unknown) {
        attempt.unknownProducer(unknown.highWatermark());
      } else if (reply instanceof Failure failure) {
        refused(failure);
      } else {
        attempt.giveUp(
            Stored.MAYBE, ErrorCode.INTERNAL, "a batch was answered with " + reply.type());
      }
    }

    private void refused(Failure failure) {
      WireError error = failure.error();
      Stored stored = error.outcomeUnknown() ? Stored.MAYBE : Stored.NO;
      String reason = error + " " + failure.detail();
      switch (error) {
        case RECORD_TOO_LARGE ->
            attempt.giveUp(stored, ErrorCode.RECORD_TOO_LARGE, failure.detail());
        case FORGOTTEN_DUPLICATE -> attempt.giveUp(stored, ErrorCode.LEADER_CHANGED, reason);
        case OUT_OF_ORDER_SEQUENCE, STALE_PRODUCER_EPOCH -> outOfSequence(reason);
        case NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND ->
            attempt.retry(stored, ErrorCode.NOT_ENOUGH_REPLICAS, reason);
        case UNKNOWN_PARTITION -> attempt.retry(stored, ErrorCode.UNKNOWN_PARTITION, reason);
        case STORAGE -> attempt.retry(stored, ErrorCode.STORAGE, reason);
        case OVERLOADED -> attempt.retry(stored, ErrorCode.OVERLOADED, reason);
        default -> attempt.retry(stored, ErrorCode.NO_LEADER, reason);
      }
    }

    /** Only the retry of an earlier batch can close the gap before this one. */
    private void outOfSequence(String reason) {
      if (!attempt.isOldest()) {
        attempt.retry(Stored.NO, ErrorCode.LEADER_CHANGED, reason);
      } else if (attempt.mayBeDuplicate()) {
        attempt.giveUp(Stored.NO, ErrorCode.LEADER_CHANGED, "an earlier batch failed; " + reason);
      } else {
        attempt.retryInNewSequence(ErrorCode.LEADER_CHANGED, reason);
      }
    }

    @Override
    public void notSent(String reason) {
      attempt.retry(Stored.NO, ErrorCode.NO_LEADER, reason);
    }

    @Override
    public void lost(String reason) {
      attempt.retry(Stored.MAYBE, ErrorCode.LEADER_CHANGED, reason);
    }
  }
}
