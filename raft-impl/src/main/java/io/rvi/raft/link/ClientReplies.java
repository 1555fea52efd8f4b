package io.rvi.raft.link;

import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;

/**
 * Converts client replies to and from protobuf messages. A successful reply omits Ratis's ids,
 * because the frame's id already identifies the request. It also omits the commit indexes of the
 * replicas, because the client does not read them. The omitted fields make up most of Ratis's own
 * message.
 */
public final class ClientReplies {
  private static final RaftRpcReplyProto SUCCESS =
      RaftRpcReplyProto.newBuilder().setSuccess(true).build();

  private ClientReplies() {}

  /** Converts a reply to its protobuf message. */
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

  /** Rebuilds the reply to a request from the output of {@link #toProto}. */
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
