package io.rvi.raft.transport.internal.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.contract.FreePorts;
import io.rvi.raft.link.internal.tcp.NetworkThread;
import io.rvi.raft.wire.Query;
import io.rvi.spi.Endpoint;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.ClientMessageEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.grpc.RaftClientProtocolServiceGrpc;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the connections and the flow control, with the test in the role of the node. */
@Tag("slow")
final class GrpcClientsTest {
  private static final int MIB = 1 << 20;
  private static final int WAIT_MAX_S = 30;
  private static final int REQUESTS = 100;
  private static final RaftClientReplyProto LARGE =
      RaftClientReplyProto.newBuilder()
          .setMessage(
              ClientMessageEntryProto.newBuilder().setContent(ByteString.copyFrom(new byte[MIB])))
          .build();

  private final Endpoint endpoint = FreePorts.next();
  private final NetworkThread network = new NetworkThread("test");
  private final BlockingQueue<CompletableFuture<RaftClientReplyProto>> held =
      new LinkedBlockingQueue<>();
  private final AtomicInteger handled = new AtomicInteger();
  private final GrpcClients clients =
      new GrpcClients("test", network.blocking(), 2 * MIB, this::handle, advice -> {});
  private volatile boolean holdsReplies;

  @BeforeEach
  void listen() throws IOException {
    network.listen(
        endpoint,
        MIB,
        channel -> {
          clients.watch(channel);
          return new ChannelInboundHandlerAdapter() {
            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable malformed) {
              var unused = context.close();
            }
          };
        });
  }

  @AfterEach
  void close() {
    clients.close();
    network.release();
    network.awaitEnd();
  }

  private CompletableFuture<RaftClientReplyProto> handle(RaftClientRequestProto request) {
    handled.incrementAndGet();
    CompletableFuture<RaftClientReplyProto> reply = new CompletableFuture<>();
    if (holdsReplies) {
      held.add(reply);
    } else {
      reply.complete(LARGE);
    }
    return reply;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotRunAheadOfASlowNodeOrASlowReader(boolean isNodeSlow) throws Exception {
    holdsReplies = isNodeSlow;
    BlockingQueue<Object> events = new LinkedBlockingQueue<>();
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(endpoint.host(), endpoint.port())
            .usePlaintext()
            .flowControlWindow(MIB)
            .build();
    try {
      ClientCall<RaftClientRequestProto, RaftClientReplyProto> call = sendReads(channel, events);

      for (long answered = 0; answered < REQUESTS; answered++) {
        assertThat(handled.get() - answered).isLessThanOrEqualTo(16);
        if (isNodeSlow) {
          Objects.requireNonNull(held.poll(WAIT_MAX_S, TimeUnit.SECONDS), "no further request")
              .complete(LARGE);
        }
        call.request(1);
        assertThat(events.poll(WAIT_MAX_S, TimeUnit.SECONDS)).isEqualTo(answered);
      }

      assertThat(events.poll(WAIT_MAX_S, TimeUnit.SECONDS)).isEqualTo(Status.Code.OK);
    } finally {
      channel.shutdownNow();
    }
  }

  /** Sends all requests at once. The queue gets each reply's call id, and then the status. */
  private static ClientCall<RaftClientRequestProto, RaftClientReplyProto> sendReads(
      ManagedChannel channel, BlockingQueue<Object> events) {
    ClientCall<RaftClientRequestProto, RaftClientReplyProto> call =
        channel.newCall(RaftClientProtocolServiceGrpc.getUnorderedMethod(), CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(RaftClientReplyProto reply) {
            events.add(reply.getRpcReply().getCallId());
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            events.add(status.getCode());
          }
        },
        new Metadata());
    for (int id = 0; id < REQUESTS; id++) {
      RaftClientRequestProto.Builder read = RaftClientRequestProto.newBuilder();
      read.getRpcRequestBuilder().setCallId(id);
      read.getMessageBuilder().setContent(new Query.Read(0, MIB).encode());
      call.sendMessage(read.build());
    }
    call.halfClose();
    return call;
  }

  @Test
  void shouldAcceptAPrefaceInPiecesAndCloseItsConnectionWithTheNode() throws IOException {
    try (Socket socket = connect()) {
      greet(socket);
      // The server acknowledges the settings only if it has received every byte before them.
      DataInputStream in = new DataInputStream(socket.getInputStream());
      boolean acknowledged = false;
      while (!acknowledged) {
        int lengthAndType = in.readInt();
        acknowledged = in.readByte() == 1 && lengthAndType == 4;
        in.skipNBytes(Integer.BYTES + (lengthAndType >>> 8));
      }

      clients.close();

      var unused = in.readAllBytes(); // Times out if the connection stays open.
    }
    try (Socket late = connect()) {
      late.getOutputStream().write("PRI ".getBytes(StandardCharsets.US_ASCII));
      assertThat(late.getInputStream().read()).isEqualTo(-1);
    }
  }

  /** Sends HTTP/2's preface one byte at a time, and then empty settings. */
  private static void greet(Socket socket) throws IOException {
    for (byte next : "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII)) {
      socket.getOutputStream().write(next);
    }
    socket.getOutputStream().write(HexFormat.of().parseHex("000000040000000000"));
  }

  @Test
  void shouldLeaveOtherHttpRequestsToTheFrameDecoder() throws IOException {
    try (Socket socket = connect()) {
      socket.getOutputStream().write("POST / HTTP/1.1".getBytes(StandardCharsets.US_ASCII));

      // A gRPC server would have sent its settings first.
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(endpoint.host(), endpoint.port());
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(WAIT_MAX_S * 1_000);
    return socket;
  }
}
