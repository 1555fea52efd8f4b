package io.rvi.isr.node;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.rvi.isr.log.LogFailure;
import io.rvi.isr.log.LogSlice;
import io.rvi.isr.log.PartitionLog;
import io.rvi.isr.protocol.ProduceError;
import io.rvi.isr.protocol.ReadError;
import io.rvi.isr.protocol.ReplicaEffect;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.wire.ClientMessage;
import io.rvi.isr.wire.ReplicaMessage;
import io.rvi.isr.wire.WireError;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds a replica's responses, including the records that they carry. A replica can produce many
 * responses in one pass over its events, before the first response is sent. To bound memory use,
 * records are read from the log only if the connection has room to buffer them.
 */
final class ResponseSender {
  private final TopicPartition partition;
  private final PartitionLog log;
  private final CachedCluster view;
  private final Supplier<@Nullable String> offlineCause;
  private final FreshBatches fresh;
  private final int bytesMax;

  /**
   * Creates the response builder for one replica.
   *
   * @param bytesMax the maximum record bytes in a response, even if the request asks for more. A
   *     batch that exceeds this limit is sent in a response of its own.
   */
  ResponseSender(
      TopicPartition partition,
      PartitionLog log,
      CachedCluster view,
      Supplier<@Nullable String> offlineCause,
      FreshBatches fresh,
      int bytesMax) {
    this.bytesMax = bytesMax;
    this.partition = partition;
    this.log = log;
    this.view = view;
    this.offlineCause = offlineCause;
    this.fresh = fresh;
  }

  /**
   * Responds to a fetch. If the connection has no room to buffer the records, the fetch is refused.
   * The follower treats the refusal as a lost response and retries shortly.
   *
   * @return the offset after the last record sent, or {@code answer.upToOffset()} if refused
   */
  long fetch(RequestContext caller, ReplicaEffect.AnswerFetch answer) throws LogFailure {
    long from = answer.head().fetchOffset();
    long end = answer.upToOffset();
    int wanted = Math.min(answer.maxBytes(), bytesMax);
    ByteBuf payload = fresh.between(from, end, wanted);
    if (payload != null && !caller.connection().hasRoom(payload.readableBytes())) {
      payload.release();
      refuseFull(caller);
      return end;
    }
    if (payload == null && end > from) {
      LogSlice slice = find(from, end, wanted);
      if (!caller.connection().hasRoom(slice.bytes())) {
        refuseFull(caller);
        return end;
      }
      payload = batches(slice);
      end = payload == null ? from : slice.nextOffset();
    }
    caller
        .connection()
        .reply(caller.correlation(), new ReplicaMessage.FetchReply(answer.head()), payload);
    return end;
  }

  void produce(RequestContext caller, ReplicaEffect.AnswerProduce answer, boolean stored) {
    if (!stored) {
      refuse(caller, WireError.STORAGE, "the log of " + partition + " could not be written");
    } else if (answer.error() == ProduceError.NONE) {
      caller
          .connection()
          .reply(
              caller.correlation(),
              new ClientMessage.ProduceReply(answer.baseOffset(), answer.epoch()));
    } else if (answer.error() == ProduceError.UNKNOWN_PRODUCER) {
      caller
          .connection()
          .reply(caller.correlation(), new ClientMessage.UnknownProducerReply(answer.baseOffset()));
    } else {
      refuse(caller, errorOf(answer.error()), partition + ": " + answer.error());
    }
  }

  void read(RequestContext caller, ReplicaEffect.AnswerRead answer) throws LogFailure {
    if (answer.error() != ReadError.NONE) {
      refuseRead(caller, answer);
      return;
    }
    long from = answer.fromOffset();
    ByteBuf payload = null;
    if (from >= log.startOffset() && from < answer.highWatermark()) {
      LogSlice slice = find(from, answer.highWatermark(), answer.maxBytes());
      if (!caller.connection().hasRoom(slice.bytes())) {
        refuseFull(caller);
        return;
      }
      payload = batches(slice);
    }
    caller
        .connection()
        .reply(
            caller.correlation(),
            new ClientMessage.ReadReply(log.startOffset(), answer.highWatermark()),
            payload);
  }

  private LogSlice find(long from, long upTo, int wanted) throws LogFailure {
    return log.find(from, upTo, Math.min(wanted, bytesMax));
  }

  private void refuseFull(RequestContext caller) {
    refuse(caller, WireError.OVERLOADED, "too many response bytes are waiting to be read");
  }

  void storageFailed(RequestContext caller, LogFailure failure) {
    refuse(caller, WireError.STORAGE, String.valueOf(failure.getMessage()));
  }

  private void refuseRead(RequestContext caller, ReplicaEffect.AnswerRead answer) {
    String detail =
        answer.error() == ReadError.OFFSET_OUT_OF_RANGE
            ? range(answer.fromOffset(), answer.highWatermark())
            : partition + ": " + answer.error();
    refuse(caller, errorOf(answer.error()), detail);
  }

  private String range(long offset, long highWatermark) {
    return "offset "
        + offset
        + " of "
        + partition
        + " is outside the readable range ["
        + log.startOffset()
        + ", "
        + highWatermark
        + "]";
  }

  private void refuse(RequestContext caller, WireError error, String detail) {
    int hint = error == WireError.NOT_LEADER ? view.leaderId(partition) : 0;
    String cause =
        switch (error) {
          case NOT_LEADER -> offlineCause.get();
          case NOT_ENOUGH_REPLICAS -> OfflineCause.ofSmallIsr(partition);
          default -> null;
        };
    caller.connection().refuse(caller.correlation(), error, hint, cause == null ? detail : cause);
  }

  private @Nullable ByteBuf batches(LogSlice slice) throws LogFailure {
    if (slice.bytes() == 0) {
      return null;
    }
    ByteBuf payload = PooledByteBufAllocator.DEFAULT.directBuffer(slice.bytes(), slice.bytes());
    try {
      log.read(slice, payload.internalNioBuffer(0, slice.bytes()));
    } catch (LogFailure e) {
      payload.release();
      throw e;
    }
    return payload.writerIndex(slice.bytes());
  }

  private static WireError errorOf(ProduceError error) {
    return switch (error) {
      case NONE, UNKNOWN_PRODUCER ->
          throw new IllegalArgumentException(error + " has its own reply");
      case NOT_LEADER -> WireError.NOT_LEADER;
      case NOT_ENOUGH_REPLICAS -> WireError.NOT_ENOUGH_REPLICAS;
      case OVERLOADED -> WireError.OVERLOADED;
      case OUT_OF_ORDER_SEQUENCE -> WireError.OUT_OF_ORDER_SEQUENCE;
      case FENCED_PRODUCER -> WireError.STALE_PRODUCER_EPOCH;
      case DUPLICATE_FORGOTTEN -> WireError.FORGOTTEN_DUPLICATE;
      case EPOCH_CHANGED -> WireError.LEADER_CHANGED;
      case TIMED_OUT -> WireError.NOT_ENOUGH_REPLICAS_AFTER_APPEND;
      case STORAGE -> WireError.STORAGE;
    };
  }

  private static WireError errorOf(ReadError error) {
    return switch (error) {
      case NONE -> throw new IllegalArgumentException("no error");
      case NOT_LEADER -> WireError.NOT_LEADER;
      case OFFSET_OUT_OF_RANGE -> WireError.OFFSET_OUT_OF_RANGE;
      case NOT_READY, NOT_CONFIRMED -> WireError.NOT_READY;
      case UNSUPPORTED -> WireError.UNSUPPORTED;
      case OVERLOADED -> WireError.OVERLOADED;
      case STORAGE -> WireError.STORAGE;
    };
  }
}
