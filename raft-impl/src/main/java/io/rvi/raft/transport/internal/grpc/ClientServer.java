package io.rvi.raft.transport.internal.grpc;

import io.rvi.raft.link.internal.tcp.NetworkThread;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.grpc.RaftClientProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.HandlerRegistry;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerMethodDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.buffer.PooledByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.local.LocalAddress;
import org.apache.ratis.thirdparty.io.netty.channel.local.LocalServerChannel;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioSocketChannel;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC server that has no port, and serves the sockets that it is given. It has its own threads,
 * so neither loading gRPC nor serving its clients delays the node's heartbeats.
 *
 * <p>Clients send all their requests on one kind of stream. Every other method, including those of
 * Ratis's admin service, is called only by nodes, and is refused. A gRPC node that could list this
 * node's groups would found a cluster with a peer that it cannot replicate to.
 */
final class ClientServer {
  private static final MethodDescriptor<RaftClientRequestProto, RaftClientReplyProto> STREAM =
      RaftClientProtocolServiceGrpc.getUnorderedMethod();

  /** The bytes that a client may send on a stream beyond those that the server has asked for. */
  private static final int WINDOW_BYTES = 1 << 20;

  /** A client has one stream on a connection, and briefly another while it replaces that one. */
  private static final int STREAMS_MAX = 4;

  private final GrpcClients.Requests requests;
  private final Consumer<String> mismatch;
  private final NetworkThread threads;

  /** Stands in for a listening socket. gRPC serves each channel that this one appears to accept. */
  private final LocalServerChannel acceptor = new LocalServerChannel();

  private final Server server;

  /** Starts the server. Blocks while gRPC loads. */
  ClientServer(
      String name, int messageBytesMax, GrpcClients.Requests requests, Consumer<String> mismatch)
      throws IOException {
    this.requests = requests;
    this.mismatch = mismatch;
    this.threads = new NetworkThread(name);
    try {
      this.server =
          NettyServerBuilder.forAddress(LocalAddress.ANY)
              .channelFactory(() -> acceptor)
              .bossEventLoopGroup(threads.loop())
              .workerEventLoopGroup(threads.loop())
              .executor(threads.blocking())
              // By default, gRPC would keep a second pool of direct memory.
              .withChildOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
              .flowControlWindow(WINDOW_BYTES)
              .maxConcurrentCallsPerConnection(STREAMS_MAX)
              .maxInboundMessageSize(messageBytesMax)
              .fallbackHandlerRegistry(new Methods())
              .build()
              .start();
    } catch (IOException | RuntimeException | LinkageError | OutOfMemoryError e) {
      threads.release();
      throw e;
    }
  }

  /**
   * Serves a socket, which no other channel may be reading.
   *
   * @param received the bytes that have already been read from the socket
   */
  void adopt(SocketChannel socket, byte[] received) {
    Channel channel = new NioSocketChannel(socket);
    channel.pipeline().addFirst(new Replay(received));
    acceptor.pipeline().fireChannelRead(channel);
  }

  void close() {
    server.shutdownNow();
    // Ending the event loop also closes the connections whose clients have stopped reading.
    threads.release();
    threads.awaitEnd();
  }

  /**
   * Reports a gRPC node, and returns the status for its call. To that node, the status means the
   * same as a failed connection.
   */
  private Status refuse(ServerCall<?, ?> call) {
    String advice =
        "the node at "
            + call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)
            + " uses raft.transport=grpc, but its peer at "
            + call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR)
            + " uses tcp; give all nodes the same raft.transport, and upgrade those whose release"
            + " does not have that key";
    mismatch.accept(advice);
    return Status.UNAVAILABLE.withDescription(advice);
  }

  private final class Methods extends HandlerRegistry {
    @Override
    public ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
      if (name.equals(STREAM.getFullMethodName())) {
        return ServerMethodDefinition.create(
            STREAM, (call, headers) -> ClientStream.start(call, requests, () -> refuse(call)));
      }
      // No message of a refused call is read, so the descriptor's message types do not matter.
      return ServerMethodDefinition.create(
          STREAM.toBuilder().setFullMethodName(name).build(),
          (call, headers) -> {
            call.close(refuse(call), new Metadata());
            return new ServerCall.Listener<>() {};
          });
    }
  }

  /** Delivers the bytes that were read from a socket before its channel existed. */
  private static final class Replay extends ChannelInboundHandlerAdapter {
    private final byte[] received;

    Replay(byte[] received) {
      this.received = received;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
      // gRPC installs its HTTP/2 handler during this event, and the socket is read only after it.
      context.fireChannelActive();
      context.fireChannelRead(Unpooled.wrappedBuffer(received));
      context.fireChannelReadComplete();
      context.pipeline().remove(this);
    }
  }
}
