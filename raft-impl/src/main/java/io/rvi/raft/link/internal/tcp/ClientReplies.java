package io.rvi.raft.link.internal.tcp;

import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;

/**
 * Converts the replies to clients. A success omits the ids, which the frame's id makes redundant,
 * and the commit indexes of all replicas, which nobody reads. They are most of Ratis's message.
 */
public final class ClientReplies {
  private static final RaftRpcReplyProto SUCCESS =
      RaftRpcReplyProto.newBuilder().setSuccess(true).build();

  private ClientReplies() {}

  /** The message for a reply. */
  public static RaftClientReplyProto toProto(RaftClientReply reply) {
    Message message = reply.getMessage();
    return reply.isSuccess() && message != null
        ? RaftClientReplyProto.newBuilder()
            .setRpcReply(SUCCESS)
            .setLogIndex(reply.getLogIndex())
            .setMessage(ClientProtoUtils.toClientMessageEntryProtoBuilder(message))
            .build()
        : ClientProtoUtils.toRaftClientReplyProto(reply);
  }

  /** The reply to a request, from the output of {@link #toProto}. */
  public static RaftClientReply fromProto(RaftClientRequest request, RaftClientReplyProto proto) {
    return proto.getRpcReply().getSuccess()
        ? RaftClientReply.newBuilder()
            .setRequest(request)
            .setSuccess()
            .setLogIndex(proto.getLogIndex())
            .setMessage(Message.valueOf(proto.getMessage().getContent()))
            .build()
        : ClientProtoUtils.toRaftClientReply(proto);
  }
}
