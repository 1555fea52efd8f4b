package io.rvi.raft.fence;

import java.io.IOException;
import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.function.CheckedFunction;

/** Applies a node's {@link ReplicaChecks} to the vote requests of its own candidates. */
public final class Candidacy {
  private Candidacy() {}

  /**
   * Sends a vote request, and tells the node if the voter answers. If the node vetoes the request,
   * returns a rejection without sending it.
   */
  public static RequestVoteReplyProto requestVote(
      RaftServer server,
      ReplicaChecks checks,
      RequestVoteRequestProto request,
      CheckedFunction<RequestVoteRequestProto, RequestVoteReplyProto, IOException> send)
      throws IOException {
    RaftRpcRequestProto header = request.getServerRequest();
    RaftServer.Division replica =
        server.getDivision(ProtoUtils.toRaftGroupId(header.getRaftGroupId()));
    OptionalLong veto = checks.veto(replica, request);
    if (veto.isPresent()) {
      return rejection(request, veto.getAsLong());
    }
    RaftPeerId voter = RaftPeerId.valueOf(header.getReplyId());
    RequestVoteReplyProto reply = send.apply(request);
    checks.contacted(replica, voter);
    return reply;
  }

  static RequestVoteReplyProto rejection(RequestVoteRequestProto request, long term) {
    RaftRpcRequestProto header = request.getServerRequest();
    return RequestVoteReplyProto.newBuilder()
        .setServerReply(
            RaftRpcReplyProto.newBuilder()
                .setRequestorId(header.getRequestorId())
                .setReplyId(header.getReplyId())
                .setRaftGroupId(header.getRaftGroupId())
                .setCallId(header.getCallId())
                .setSuccess(false))
        .setTerm(term)
        .build();
  }
}
