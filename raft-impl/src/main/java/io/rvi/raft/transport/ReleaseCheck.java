package io.rvi.raft.transport;

import io.rvi.raft.link.ClientReplies;
import io.rvi.raft.link.Frame;
import io.rvi.raft.wire.Query;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.handler.codec.ByteToMessageDecoder;

/**
 * Refuses a node or client of an incompatible release, and tells both sides the remedy. For any
 * other connection, this handler leaves the pipeline after the first bytes, so it costs later
 * frames nothing.
 */
final class ReleaseCheck extends ByteToMessageDecoder {
  /** The start of HTTP/2's preface, which a gRPC client sends first. */
  private static final int GRPC = 'P' << 24 | 'R' << 16 | 'I' << 8 | ' ';

  /** The largest request that gets a reply. A larger one closes the connection. */
  private static final int BODY_BYTES_MAX = 4 << 10;

  private static final String REMEDY =
      "; stop all nodes, and upgrade the nodes and the clients to the same release";

  private final Consumer<String> report;
  private boolean refused;

  /** Creates the handler for one connection. {@code report} gets the advice for the operator. */
  ReleaseCheck(Consumer<String> report) {
    this.report = report;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
      throws IOException {
    if (in.readableBytes() < (refused ? Frame.HEADER_BYTES : Integer.BYTES)) {
      return;
    }
    int start = in.readerIndex();
    boolean isOtherVersion =
        in.getByte(start) == Frame.MAGIC && in.getByte(start + 1) != Frame.VERSION;
    if (isOtherVersion) {
      refused = true;
      if (in.readableBytes() >= Frame.HEADER_BYTES) {
        refuseFrame(context, in);
      }
    } else if (in.getInt(start) == GRPC) {
      report(context, "gRPC, which the backend raft no longer supports" + REMEDY);
      close(context, in);
    } else if (refused) {
      close(context, in);
    } else {
      context.pipeline().remove(this);
    }
  }

  private void refuseFrame(ChannelHandlerContext context, ByteBuf in) throws IOException {
    int start = in.readerIndex();
    byte version = in.getByte(start + 1);
    String advice =
        report(
            context,
            "version "
                + version
                + " of the protocol, but the node speaks version "
                + Frame.VERSION
                + REMEDY);
    int bodyBytes = in.getInt(start + Frame.HEADER_BYTES - Integer.BYTES);
    if (bodyBytes < 0 || bodyBytes > BODY_BYTES_MAX || !context.channel().isWritable()) {
      close(context, in);
    } else if (in.readableBytes() >= Frame.HEADER_BYTES + bodyBytes) {
      Frame.Kind kind = Frame.Kind.of(in.getByte(start + 2));
      long id = in.getLong(start + 3);
      ByteBuffer body = in.skipBytes(Frame.HEADER_BYTES).readSlice(bodyBytes).nioBuffer();
      Frame reply =
          kind == Frame.Kind.CLIENT
              ? answer(id, RaftClientRequestProto.parseFrom(body), advice)
              : Frame.failure(id, advice);
      ByteBuf bytes = reply.encode(context.alloc(), BODY_BYTES_MAX).setByte(1, version);
      var unused = context.writeAndFlush(bytes);
    }
  }

  /** A client retries failures in silence, but shows its user the answer to an obstacle query. */
  private static Frame answer(long id, RaftClientRequestProto request, String advice) {
    if (!request.hasStaleRead()
        || !(Query.parse(request.getMessage().getContent()) instanceof Query.Obstacle)) {
      return Frame.failure(id, advice);
    }
    RaftClientReply reply =
        RaftClientReply.newBuilder()
            .setRequest(ClientProtoUtils.toRaftClientRequest(request))
            .setSuccess()
            .setMessage(Message.valueOf(advice))
            .build();
    return new Frame(Frame.Kind.CLIENT_REPLY, id, ClientReplies.toProto(reply));
  }

  private String report(ChannelHandlerContext context, String language) {
    String host = ((InetSocketAddress) context.channel().remoteAddress()).getHostString();
    String advice = "a node or client on " + host + " speaks " + language;
    report.accept(advice);
    return advice;
  }

  private static void close(ChannelHandlerContext context, ByteBuf in) {
    in.skipBytes(in.readableBytes());
    var unused = context.close();
  }
}
