package io.rvi.raft;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.contract.FreePorts;
import io.rvi.raft.link.Frame;
import io.rvi.raft.wire.Names;
import io.rvi.raft.wire.Query;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.Endpoint;
import io.rvi.spi.LogNode;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a node does with the peers and the directories of earlier releases. */
@Tag("slow")
final class UpgradeTest {
  private static final NodeId NODE = new NodeId(1);
  private static final String REMEDY = "upgrade the nodes and the clients";

  private final Endpoint endpoint = FreePorts.next();
  @TempDir private Path data;

  @Test
  void shouldHangUpOnAGrpcPeerAndReportIt() throws Exception {
    try (LogNode node = start();
        Socket socket = new Socket(endpoint.host(), endpoint.port())) {
      socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));

      assertThat(socket.getInputStream().read()).isNegative();
      assertThat(node.status().detail()).contains("gRPC", endpoint.host(), REMEDY);
    }
  }

  @Test
  void shouldRefuseEveryRequestOfVersion1AndGiveTheRemedyAsTheObstacle() throws Exception {
    UUID catalog = Names.catalog("c").getUuid();
    try (LogNode node = start();
        Socket socket = new Socket(endpoint.host(), endpoint.port())) {
      MessageLite refusal = askInVersion1(socket, new Query.Leading(catalog), Frame.Kind.FAILURE);
      MessageLite obstacle =
          askInVersion1(socket, new Query.Obstacle(catalog), Frame.Kind.CLIENT_REPLY);

      assertThat(refusal.toString()).contains(REMEDY);
      assertThat(((RaftClientReplyProto) obstacle).getMessage().getContent().toStringUtf8())
          .contains("version 1", REMEDY);
      assertThat(node.status().detail()).contains("version 1", REMEDY);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "grpc\n",
        "rvi-raft 2 crc32c=6267ddb8\ngrpc\n",
        "rvi-raft 2 crc32c=be16c764\ntcp\n"
      })
  void shouldOpenADirectoryWhicheverTransportItNames(String transport) throws Exception {
    try (LogNode node = start();
        LogClient client = connect()) {
      client.createTopic("t", 1, 1).get();
      assertThat(client.open("t", 0).append(new byte[1]).get().offset()).isZero();
      assertThat(node.status().detail()).isEmpty();
    }
    Files.writeString(data.resolve("transport"), transport);

    try (LogNode node = start();
        LogClient client = connect()) {
      assertThat(client.open("t", 0).append(new byte[1]).get().offset()).isOne();
      assertThat(node.status().detail()).isEmpty();
    }
  }

  private static MessageLite askInVersion1(Socket socket, Query query, Frame.Kind expected)
      throws IOException {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(ClientId.emptyClientId())
            .setServerId(Names.peer(NODE))
            .setGroupId(Names.catalog("c"))
            .setMessage(Message.valueOf(query.encode()))
            .setType(RaftClientRequest.staleReadRequestType(-1))
            .build();
    Frame frame =
        new Frame(Frame.Kind.CLIENT, 7, ClientProtoUtils.toRaftClientRequestProto(request));
    ByteBuffer bytes = ByteBuffer.allocate(frame.size(Integer.MAX_VALUE));
    frame.writeTo(bytes);
    socket.getOutputStream().write(bytes.put(1, (byte) 1).array());

    DataInputStream in = new DataInputStream(socket.getInputStream());
    assertThat(in.readNBytes(2)).containsExactly(Frame.MAGIC, 1);
    assertThat(Frame.Kind.of(in.readByte())).isEqualTo(expected);
    assertThat(in.readLong()).isEqualTo(frame.id());
    return expected.parser().parseFrom(in.readNBytes(in.readInt()));
  }

  private LogNode start() throws StartException {
    return new RaftBackend()
        .startNode(
            new NodeSpec(
                "c", NODE, endpoint, Map.of(NODE, endpoint), data, Map.of(), Settings.defaults()));
  }

  private LogClient connect() throws StartException {
    return new RaftBackend()
        .connect(new ClientSpec("c", "client", Map.of(NODE, endpoint), Settings.defaults()));
  }
}
