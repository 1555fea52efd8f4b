package io.rvi.raft.link;

import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.GroupListReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.protocol.GroupListRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;

/** One TCP connection from a client to a node. */
final class TcpRpc {
  private final NetworkThread network;
  private final Connection connection;
  private final Duration timeout;
  private final AtomicBoolean closed = new AtomicBoolean();
  private final Executor completions;

  /**
   * Creates the transport, which takes ownership of one reference to {@code network}.
   *
   * @param completions completes the requests, in order
   */
  TcpRpc(
      NetworkThread network, Endpoint endpoint, RaftProperties properties, Executor completions) {
    this.network = network;
    this.connection =
        new Connection(
            network, endpoint, Frame.bodyBytesMax(properties), new Connection.Listener() {});
    this.timeout =
        Duration.ofNanos(
            RaftClientConfigKeys.Rpc.requestTimeout(properties).toLong(TimeUnit.NANOSECONDS));
    this.completions = completions;
  }

  /**
   * Sends a write or a query. Fails with a {@code TimeoutIOException} if no reply comes in time.
   */
  CompletableFuture<RaftClientReply> send(RaftClientRequest request) {
    CompletableFuture<RaftClientReply> result = new CompletableFuture<>();
    connection.call(
        Frame.Kind.CLIENT,
        ClientProtoUtils.toRaftClientRequestProto(request),
        timeout,
        (reply, failure) ->
            NetworkThread.executeOrRun(
                completions, () -> complete(result, request, reply, failure)));
    return result;
  }

  private static void complete(
      CompletableFuture<RaftClientReply> result,
      RaftClientRequest request,
      @Nullable MessageLite reply,
      @Nullable IOException failure) {
    if (reply instanceof RaftClientReplyProto proto) {
      try {
        result.complete(ClientReplies.fromProto(request, proto));
      } catch (RuntimeException malformed) {
        result.completeExceptionally(new IOException("the reply is malformed", malformed));
      }
    } else {
      result.completeExceptionally(Objects.requireNonNull(failure));
    }
  }

  /**
   * Lists the node's groups or changes a group's voters, and waits a bounded time for the reply.
   */
  RaftClientReply administer(RaftClientRequest request) throws IOException {
    if (request instanceof SetConfigurationRequest voters) {
      MessageLite proto = ClientProtoUtils.toSetConfigurationRequestProto(voters);
      return ClientProtoUtils.toRaftClientReply(
          (RaftClientReplyProto) connection.await(Frame.Kind.SET_VOTERS, proto, timeout));
    }
    MessageLite proto = ClientProtoUtils.toGroupListRequestProto((GroupListRequest) request);
    return ClientProtoUtils.toGroupListReply(
        (GroupListReplyProto) connection.await(Frame.Kind.LIST_GROUPS, proto, timeout));
  }

  void prepare() {
    Frame.Kind.CLIENT.parser(); // Initializes the classes of Ratis's messages.
  }

  void endWhenSilentFor(Duration silenceMax) {
    connection.endWhenSilentFor(silenceMax);
  }

  void close() {
    if (closed.compareAndSet(false, true)) {
      connection.close();
      network.release();
    }
  }
}
