package io.rvi.raft.transport;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * The gRPC call that sends the heartbeats of many groups and returns their replies in the same
 * order. Heartbeats and replies are ordinary Ratis messages, each preceded by its length.
 */
final class HeartbeatRpc {
  /**
   * The gRPC service's name. A new format needs a new service name. A peer that lacks the service
   * gets plain heartbeats.
   */
  static final String SERVICE = "rvi.raft.v1.Heartbeats";

  static final MethodDescriptor<List<AppendEntriesRequestProto>, List<AppendEntriesReplyProto>>
      SEND =
          MethodDescriptor.newBuilder(
                  new Delimited<>(AppendEntriesRequestProto.parser()),
                  new Delimited<>(AppendEntriesReplyProto.parser()))
              .setType(MethodDescriptor.MethodType.UNARY)
              .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Send"))
              .build();

  /** The reply that tells the leader to send a group's heartbeats separately. */
  static final AppendEntriesReplyProto DECLINED =
      AppendEntriesReplyProto.newBuilder()
          .setResult(AppendEntriesReplyProto.AppendResult.INCONSISTENCY)
          .build();

  private HeartbeatRpc() {}

  private record Delimited<T extends MessageLite>(Parser<T> parser)
      implements MethodDescriptor.Marshaller<List<T>> {
    @Override
    public InputStream stream(List<T> messages) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      try {
        for (T message : messages) {
          message.writeDelimitedTo(out);
        }
      } catch (IOException e) {
        throw Status.INTERNAL.withCause(e).asRuntimeException();
      }
      return new ByteArrayInputStream(out.toByteArray());
    }

    @Override
    public List<T> parse(InputStream in) {
      List<T> messages = new ArrayList<>();
      try {
        for (T next = parser.parseDelimitedFrom(in);
            next != null;
            next = parser.parseDelimitedFrom(in)) {
          messages.add(next);
        }
      } catch (IOException e) {
        throw Status.INVALID_ARGUMENT.withCause(e).asRuntimeException();
      }
      return messages;
    }
  }
}
