package io.rvi.reference.ratis.stock;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;

/** A Ratis server with one group, which runs until the JVM is asked to exit. */
final class Server {
  /**
   * Starts the server. The arguments are {@code CLUSTER SELF}, followed by any number of {@code
   * --peer ID ADDRESS} and {@code --set KEY VALUE} options.
   */
  Server(String[] arguments) throws IOException {
    List<RaftPeer> peers = new ArrayList<>();
    RaftProperties properties = new RaftProperties();
    for (int i = 2; i < arguments.length; i += 3) {
      if (arguments[i].equals("--peer")) {
        peers.add(peer(arguments[i + 1], arguments[i + 2]));
      } else {
        properties.set(arguments[i + 1], arguments[i + 2]);
      }
    }
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf(arguments[1]))
            .setGroup(group(arguments[0], peers))
            .setProperties(properties)
            .setStateMachine(new LogMachine())
            .setOption(RaftStorage.StartupOption.RECOVER)
            .build();
    server.start();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> close(server), "close"));
  }

  static RaftPeer peer(String id, String address) {
    return RaftPeer.newBuilder().setId(id).setAddress(address).build();
  }

  static RaftGroup group(String cluster, List<RaftPeer> peers) {
    UUID id = UUID.nameUUIDFromBytes(cluster.getBytes(UTF_8));
    return RaftGroup.valueOf(RaftGroupId.valueOf(id), peers);
  }

  private static void close(RaftServer server) {
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
