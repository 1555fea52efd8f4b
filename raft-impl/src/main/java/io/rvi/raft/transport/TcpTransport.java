package io.rvi.raft.transport;

import io.rvi.raft.fence.LeadershipChecks;
import io.rvi.raft.fence.ReplicaChecks;
import io.rvi.spi.Endpoint;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** The TCP transport, as Ratis sees it. Ratis instantiates this class by name. */
public final class TcpTransport implements RpcType {
  private static final String LISTEN_KEY = "raft.tcp.listen";
  private static final String WINDOW_KEY = "raft.tcp.window";

  /** Called by Ratis through reflection. */
  public TcpTransport() {}

  /**
   * Makes a server with these properties use this transport.
   *
   * @param window the maximum number of in-flight batches of entries for each follower of a group
   */
  public static void select(RaftProperties properties, Endpoint listen, int window) {
    RaftConfigKeys.Rpc.setType(properties, new TcpTransport());
    properties.set(LISTEN_KEY, listen.toString());
    properties.setInt(WINDOW_KEY, window);
  }

  static Endpoint listen(RaftProperties properties) {
    return Endpoint.parse(properties.getRaw(LISTEN_KEY));
  }

  static int window(RaftProperties properties) {
    return properties.getInt(WINDOW_KEY, 1);
  }

  @Override
  public String name() {
    return TcpTransport.class.getName();
  }

  @Override
  public ServerFactory newFactory(Parameters parameters) {
    return new Factory(this, LeadershipChecks.of(parameters), ReplicaChecks.of(parameters));
  }

  private record Factory(RpcType type, LeadershipChecks leadership, ReplicaChecks replicas)
      implements ServerFactory {
    @Override
    public RpcType getRpcType() {
      return type;
    }

    @Override
    public RaftServerRpc newRaftServerRpc(RaftServer server) {
      return new TcpServer(type, server, replicas);
    }

    @Override
    public LogAppender newLogAppender(
        RaftServer.Division server, LeaderState state, FollowerInfo follower) {
      TcpServer rpc = (TcpServer) server.getRaftServer().getServerRpc();
      Peer peer = rpc.peer(follower.getPeer());
      return new TcpAppender(server, state, follower, peer, rpc.fenced(), leadership, replicas);
    }
  }
}
