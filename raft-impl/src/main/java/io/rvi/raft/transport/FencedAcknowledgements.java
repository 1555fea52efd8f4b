package io.rvi.raft.transport;

import java.util.function.ToLongFunction;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.util.ProtoUtils;

/**
 * Keeps a follower from acknowledging entries to a leader after it has voted in a later term.
 *
 * <p>{@link AppendFence} keeps messages from raising the term during an append. This check covers
 * what it does not order: replies to heartbeats, and a candidate that raises its own term just as
 * entries arrive, which Ratis 3.3.0 does without the replica's lock.
 *
 * <p>The term of a reply is no help, as a follower that hears of a term with the entries still
 * names the one before. What counts is the leader's, and a stream of entries is of one leader in
 * one term.
 */
final class FencedAcknowledgements implements ServerInterceptor {
  private final ToLongFunction<RaftGroupId> terms;

  /**
   * For one node.
   *
   * @param terms the current term of a group, none of whose votes is being decided meanwhile; 0 or
   *     less when the node does not carry it
   */
  FencedAcknowledgements(ToLongFunction<RaftGroupId> terms) {
    this.terms = terms;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    Fence fence = new Fence(terms);
    return new SimpleForwardingServerCallListener<>(
        next.startCall(
            new SimpleForwardingServerCall<Q, R>(call) {
              @Override
              @SuppressWarnings("unchecked") // What is returned is of the class of what was given.
              public void sendMessage(R message) {
                super.sendMessage(
                    message instanceof AppendEntriesReplyProto reply
                        ? (R) fence.fenced(reply)
                        : message);
              }
            },
            headers)) {
      @Override
      public void onMessage(Q message) {
        if (message instanceof AppendEntriesRequestProto request) {
          fence.onRequest(request);
        }
        super.onMessage(message);
      }
    };
  }

  /** Of one stream; its messages and their replies come on different threads. */
  static final class Fence {
    private final ToLongFunction<RaftGroupId> terms;
    private volatile long leaderTerm;

    Fence(ToLongFunction<RaftGroupId> terms) {
      this.terms = terms;
    }

    void onRequest(AppendEntriesRequestProto request) {
      leaderTerm = request.getLeaderTerm();
    }

    AppendEntriesReplyProto fenced(AppendEntriesReplyProto reply) {
      if (reply.getResult() != AppendResult.SUCCESS) {
        return reply;
      }
      long term =
          terms.applyAsLong(ProtoUtils.toRaftGroupId(reply.getServerReply().getRaftGroupId()));
      return term <= leaderTerm
          ? reply
          : reply.toBuilder()
              .setServerReply(reply.getServerReply().toBuilder().setSuccess(false))
              .setResult(AppendResult.NOT_LEADER)
              .setTerm(term)
              .build();
    }
  }
}
