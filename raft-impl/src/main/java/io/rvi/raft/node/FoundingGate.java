package io.rvi.raft.node;

import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.util.ProtoUtils;

/**
 * Delays the catalog's first election by rejecting its pre-votes in term 0 while the gate is shut.
 *
 * <p>A new node that first sees the catalog after that election cannot tell whether it is new or
 * was wiped. The leader then has to remove the node from the voters and add it again. Until that is
 * done, the catalog tolerates one crash fewer and the node holds no partition. {@link
 * CatalogReconciler} therefore keeps the gate shut until the other nodes have their replicas.
 * Rejecting a pre-vote is always safe. Thread-safe.
 */
final class FoundingGate implements ServerInterceptor {
  private final RaftGroupId catalog;
  private volatile boolean shut;

  FoundingGate(RaftGroupId catalog) {
    this.catalog = catalog;
  }

  void shut() {
    shut = true;
  }

  void open() {
    shut = false;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (!shut) {
      return next.startCall(call, headers);
    }
    return next.startCall(
        new SimpleForwardingServerCall<Q, R>(call) {
          @Override
          public void sendMessage(R message) {
            super.sendMessage(filter(message));
          }
        },
        headers);
  }

  @SuppressWarnings("unchecked") // The result has the same class as the message.
  private <R> R filter(R message) {
    return message instanceof RequestVoteReplyProto reply && isFirstPreVote(reply)
        ? (R) rejected(reply)
        : message;
  }

  /** Granting a real vote raises the term, so a vote granted in term 0 is a pre-vote. */
  private boolean isFirstPreVote(RequestVoteReplyProto reply) {
    return reply.getTerm() == 0
        && ProtoUtils.toRaftGroupId(reply.getServerReply().getRaftGroupId()).equals(catalog);
  }

  private static RequestVoteReplyProto rejected(RequestVoteReplyProto reply) {
    return reply.toBuilder()
        .setServerReply(reply.getServerReply().toBuilder().setSuccess(false))
        .build();
  }
}
