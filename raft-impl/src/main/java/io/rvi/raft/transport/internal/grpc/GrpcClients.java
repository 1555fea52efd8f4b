package io.rvi.raft.transport.internal.grpc;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.MoreExecutors;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the connections that begin with gRPC away from a TCP node's network thread, and serves them
 * with a {@link ClientServer}. That server starts when the first such connection arrives. This
 * class must not refer to gRPC's types, so that a node without such clients never loads them.
 * Thread-safe.
 */
public final class GrpcClients implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(GrpcClients.class);

  /** The node's handler for the requests of clients, whichever transport they use. */
  public interface Requests {
    /** Handles a request, and completes with its {@code RaftClientReplyProto}. May block. */
    CompletableFuture<? extends MessageLite> handle(RaftClientRequestProto request)
        throws IOException;
  }

  private final String name;
  private final Executor handOffs;
  private final int messageBytesMax;
  private final Requests requests;
  private final Consumer<String> mismatch;

  // Guarded by this. The network thread must not wait for that lock, because loading gRPC can take
  // longer than an election timeout.
  private @Nullable ClientServer server;
  private boolean closed;

  /**
   * Creates an instance without starting anything.
   *
   * @param name the prefix of the names of the server's threads
   * @param blocking an executor for work that may block
   * @param mismatch receives advice for the operator whenever a gRPC node has been refused
   */
  public GrpcClients(
      String name,
      Executor blocking,
      int messageBytesMax,
      Requests requests,
      Consumer<String> mismatch) {
    this.name = name;
    this.handOffs = MoreExecutors.newSequentialExecutor(blocking);
    this.messageBytesMax = messageBytesMax;
    this.requests = requests;
    this.mismatch = mismatch;
  }

  /** Checks the first bytes of a newly accepted NIO channel. Call it before the channel reads. */
  public void watch(Channel accepted) {
    accepted.pipeline().addFirst(new PrefaceDetector(this::handOff));
  }

  private void handOff(SocketChannel socket, byte[] received) {
    try {
      handOffs.execute(() -> serve(socket, received));
    } catch (OutOfMemoryError noThread) {
      drop(socket);
    }
  }

  private synchronized void serve(SocketChannel socket, byte[] received) {
    if (closed) {
      drop(socket);
      return;
    }
    try {
      if (server == null) {
        server = new ClientServer(name + "-grpc", messageBytesMax, requests, mismatch);
      }
      server.adopt(socket, received);
    } catch (IOException | RuntimeException | LinkageError | OutOfMemoryError e) {
      LOG.warn("{}: can't serve a gRPC client: {}", name, e.toString());
      drop(socket);
    }
  }

  private void drop(SocketChannel socket) {
    try {
      socket.close();
    } catch (IOException e) {
      LOG.debug("{}: closing the connection of a gRPC client: {}", name, e.toString());
    }
  }

  /** Closes all gRPC connections, and waits for a bounded time until the server has ended. */
  @Override
  public synchronized void close() {
    closed = true;
    if (server != null) {
      server.close();
      server = null;
    }
  }
}
