package io.rvi.raft.link;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.GroupListReplyProto;
import org.apache.ratis.proto.RaftProtos.GroupListRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.SetConfigurationRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;
import org.apache.ratis.thirdparty.com.google.protobuf.StringValue;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufAllocator;
import org.apache.ratis.util.JavaUtils;
import org.jspecify.annotations.Nullable;

/**
 * One message on a TCP connection. Its header has a magic byte, the version, the kind, an 8-byte id
 * and the 4-byte length of the body. The body is a protobuf message, for most kinds one of Ratis's.
 * A reply repeats the id of its request, and replies may come in any order.
 */
public record Frame(Kind kind, long id, MessageLite body) {
  /** The key of the property that limits the size of a body that a connection sends or accepts. */
  public static final String BODY_BYTES_MAX_KEY = "raft.tcp.frame.size.max";

  /** The first byte of every frame. */
  public static final byte MAGIC = 'r';

  /**
   * The version of the frames and of the messages in them. The header must keep its layout in every
   * version, so that a node can tell a peer of another version why it is refused.
   */
  public static final byte VERSION = 2;

  public static final int HEADER_BYTES = 3 + Long.BYTES + Integer.BYTES;

  /** Says that the node is still receiving or serving requests. No request has its id. */
  public static final Frame PROGRESS = new Frame(Kind.PING_REPLY, -1, Empty.getDefaultInstance());

  /** The type of message in a frame. The numeric code of each kind is part of the wire format. */
  public enum Kind {
    /**
     * The reply to any request that the receiver could not handle. Its body is the cause, as text.
     */
    FAILURE(0, null, StringValue.parser()),
    PING_REPLY(1, null, Empty.parser()),
    PING(2, PING_REPLY, Empty.parser()),
    APPEND_REPLY(3, null, AppendEntriesReplyProto.parser()),
    APPEND(4, APPEND_REPLY, AppendEntriesRequestProto.parser()),
    VOTE_REPLY(5, null, RequestVoteReplyProto.parser()),
    VOTE(6, VOTE_REPLY, RequestVoteRequestProto.parser()),
    TAKE_OVER_REPLY(7, null, StartLeaderElectionReplyProto.parser()),
    TAKE_OVER(8, TAKE_OVER_REPLY, StartLeaderElectionRequestProto.parser()),
    SNAPSHOT_REPLY(9, null, InstallSnapshotReplyProto.parser()),
    SNAPSHOT(10, SNAPSHOT_REPLY, InstallSnapshotRequestProto.parser()),
    CLIENT_REPLY(11, null, RaftClientReplyProto.parser()),
    CLIENT(12, CLIENT_REPLY, RaftClientRequestProto.parser()),
    SET_VOTERS(13, CLIENT_REPLY, SetConfigurationRequestProto.parser()),
    LIST_GROUPS_REPLY(14, null, GroupListReplyProto.parser()),
    LIST_GROUPS(15, LIST_GROUPS_REPLY, GroupListRequestProto.parser());

    private static final List<Kind> BY_CODE =
        Arrays.stream(values()).sorted(Comparator.comparingInt(kind -> kind.code)).toList();

    private final int code;
    private final @Nullable Kind reply;

    @SuppressWarnings("ImmutableEnumChecker") // A protobuf parser has no state.
    private final Parser<? extends MessageLite> parser;

    Kind(int code, @Nullable Kind reply, Parser<? extends MessageLite> parser) {
      this.code = code;
      this.reply = reply;
      this.parser = parser;
    }

    /** Returns the kind with this code, or null if there is none. */
    public static @Nullable Kind of(int code) {
      return code >= 0 && code < BY_CODE.size() ? BY_CODE.get(code) : null;
    }

    /**
     * Returns the kind of the reply to this kind of request, or null if this kind is itself a
     * reply.
     */
    public @Nullable Kind reply() {
      return reply;
    }

    public Parser<? extends MessageLite> parser() {
      return parser;
    }
  }

  public static int bodyBytesMax(RaftProperties properties) {
    return properties.getInt(BODY_BYTES_MAX_KEY, 64 << 20);
  }

  /** The reply to a request of the given kind, which has ended with a body or with a failure. */
  public static Frame reply(
      Kind request, long id, @Nullable MessageLite body, @Nullable Throwable failure) {
    return body != null
        ? new Frame(Objects.requireNonNull(request.reply()), id, body)
        : failure(
            id, JavaUtils.unwrapCompletionException(Objects.requireNonNull(failure)).toString());
  }

  /** The reply to a request that has failed. */
  public static Frame failure(long id, String cause) {
    return new Frame(Kind.FAILURE, id, StringValue.of(cause));
  }

  /**
   * The size of this frame with its header.
   *
   * @throws MalformedFrameException if the body is larger than a receiver accepts
   */
  public int size(int bodyBytesMax) throws MalformedFrameException {
    int bodyBytes = body.getSerializedSize();
    if (bodyBytes > bodyBytesMax) {
      throw new MalformedFrameException(
          "a message of " + bodyBytes + " bytes exceeds the limit of " + bodyBytesMax);
    }
    return HEADER_BYTES + bodyBytes;
  }

  /** Serializes this frame at the position of a buffer that has room for its {@link #size}. */
  public void writeTo(ByteBuffer out) throws IOException {
    out.put(MAGIC).put(VERSION).put((byte) kind.code).putLong(id).putInt(body.getSerializedSize());
    CodedOutputStream coded = CodedOutputStream.newInstance(out);
    body.writeTo(coded);
    coded.flush();
  }

  /** Serializes this frame into a new buffer. Fails as {@link #size} does. */
  public ByteBuf encode(ByteBufAllocator allocator, int bodyBytesMax) throws IOException {
    int bytes = size(bodyBytesMax);
    ByteBuf out = allocator.directBuffer(bytes, bytes);
    try {
      writeTo(out.nioBuffer(0, bytes));
    } catch (IOException | RuntimeException e) {
      out.release();
      throw e;
    }
    return out.writerIndex(bytes);
  }
}
