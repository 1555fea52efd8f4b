package io.rvi.raft.transport.internal.grpc;

import io.rvi.raft.wire.Query;
import java.io.IOException;
import java.util.function.Supplier;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.util.JavaUtils;
import org.jspecify.annotations.Nullable;

/**
 * One stream of a gRPC client. Requests are submitted in order, and replies are sent as they become
 * ready. As in Ratis's own service, a request that fails without a reply ends the stream.
 *
 * <p>Unlike that service, this class asks gRPC for the next request only while the unanswered ones
 * are within its limits and the client is reading its replies. Otherwise, HTTP/2's flow control
 * makes the client wait. Thread-safe.
 */
final class ClientStream extends ServerCall.Listener<RaftClientRequestProto> {
  private static final int UNANSWERED_MAX = 1_024;

  /** The limit on the unanswered requests' sizes plus the sizes that their replies may have. */
  private static final long UNANSWERED_BYTES_MAX = 16 << 20;

  /** The most that a node returns for a read, unless a single record is larger. */
  private static final int READ_BYTES_MAX = 8 << 20;

  /** A read returns its first record whatever it asks for. This is the default limit of one. */
  private static final int READ_BYTES_MIN = 1 << 20;

  private final ServerCall<RaftClientRequestProto, RaftClientReplyProto> call;
  private final GrpcClients.Requests requests;
  private final Supplier<Status> refusal;

  // Guarded by this, as is the call, which is not thread-safe.
  private int unanswered;
  private long unansweredBytes;
  private boolean awaitingRequest;
  private boolean halfClosed;
  private boolean ended;

  private ClientStream(
      ServerCall<RaftClientRequestProto, RaftClientReplyProto> call,
      GrpcClients.Requests requests,
      Supplier<Status> refusal) {
    this.call = call;
    this.requests = requests;
    this.refusal = refusal;
  }

  /**
   * Starts serving a call.
   *
   * @param refusal reports that the caller has turned out to be a node, and returns its status
   */
  static ClientStream start(
      ServerCall<RaftClientRequestProto, RaftClientReplyProto> call,
      GrpcClients.Requests requests,
      Supplier<Status> refusal) {
    call.sendHeaders(new Metadata());
    ClientStream stream = new ClientStream(call, requests, refusal);
    stream.advance();
    return stream;
  }

  @Override
  public void onMessage(RaftClientRequestProto request) {
    Query query = query(request);
    if (query instanceof Query.Standings || query instanceof Query.Applied) {
      // Only nodes ask these. With an answer, a gRPC node would wait for this one to lead, or would
      // choose it as a successor, although no vote or entry can pass between the two.
      end(refusal.get(), new Metadata());
      return;
    }
    long bytes = (long) request.getSerializedSize() + replyBytesMax(query);
    if (!admit(bytes)) {
      return;
    }
    RaftRpcRequestProto header = request.getRpcRequest();
    try {
      var unused =
          requests
              .handle(request)
              .thenAccept(reply -> respond(addressed(reply, header), bytes))
              .whenComplete(
                  (sent, failure) -> {
                    if (failure != null) {
                      fail(failure);
                    }
                  });
    } catch (IOException | RuntimeException e) {
      fail(e);
    }
  }

  /** Returns a request's query, or null if it has none or the node will reject it as malformed. */
  private static @Nullable Query query(RaftClientRequestProto request) {
    try {
      return request.hasWrite() ? null : Query.parse(request.getMessage().getContent());
    } catch (RuntimeException malformed) {
      return null;
    }
  }

  private static int replyBytesMax(@Nullable Query query) {
    if (query instanceof Query.Linearizable linearizable) {
      return replyBytesMax(linearizable.query());
    }
    return query instanceof Query.Read read
        ? Math.max(READ_BYTES_MIN, Math.min(read.maxBytes(), READ_BYTES_MAX))
        : 0;
  }

  /** Adds the ids that a successful reply omits on TCP. A gRPC client needs them to match it. */
  private static RaftClientReplyProto addressed(MessageLite reply, RaftRpcRequestProto request) {
    RaftClientReplyProto.Builder builder = ((RaftClientReplyProto) reply).toBuilder();
    builder
        .getRpcReplyBuilder()
        .setRequestorId(request.getRequestorId())
        .setReplyId(request.getReplyId())
        .setRaftGroupId(request.getRaftGroupId())
        .setCallId(request.getCallId());
    return builder.build();
  }

  private synchronized boolean admit(long bytes) {
    awaitingRequest = false;
    unanswered++;
    unansweredBytes += bytes;
    advance();
    return !ended;
  }

  private synchronized void respond(RaftClientReplyProto reply, long bytes) {
    unanswered--;
    unansweredBytes -= bytes;
    if (!ended) {
      call.sendMessage(reply);
      advance();
    }
  }

  /** Ends the stream in the way from which Ratis's client rebuilds the exception. */
  private void fail(Throwable failure) {
    StatusRuntimeException wrapped =
        GrpcUtil.wrapException(JavaUtils.unwrapCompletionException(failure));
    Metadata trailers = wrapped.getTrailers();
    end(wrapped.getStatus(), trailers == null ? new Metadata() : trailers);
  }

  private synchronized void advance() {
    if (halfClosed && unanswered == 0) {
      end(Status.OK, new Metadata());
    }
    boolean hasRoom = unanswered < UNANSWERED_MAX && unansweredBytes < UNANSWERED_BYTES_MAX;
    if (!ended && !awaitingRequest && hasRoom && call.isReady()) {
      awaitingRequest = true;
      call.request(1);
    }
  }

  private synchronized void end(Status status, Metadata trailers) {
    if (!ended) {
      ended = true;
      call.close(status, trailers);
    }
  }

  @Override
  public void onReady() {
    advance();
  }

  @Override
  public synchronized void onHalfClose() {
    halfClosed = true;
    advance();
  }

  @Override
  public synchronized void onCancel() {
    ended = true;
  }
}
