package io.rvi.raft.tuning;

import java.io.IOException;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.PeerProxyMap;

/** Access to the gRPC channels and streams that Ratis keeps to each peer. */
public final class PeerChannels {
  private PeerChannels() {}

  /** Makes the channels to a peer reconnect now if they are backing off after a failure. */
  public static void skipBackoff(GrpcServicesImpl transport, RaftPeerId peer) throws IOException {
    PeerProxyMap<?> peers = transport.getProxies();
    try {
      RatisInternals.get().resetBackoff.invoke(peers.getProxy(peer));
    } catch (ReflectiveOperationException e) {
      throw new IOException("can't reconnect to " + peer, e);
    }
  }

  /** Whether an appender's next message opens a new stream. Call it under the appender's lock. */
  public static boolean lacksStream(GrpcLogAppender appender) {
    return RatisInternals.get().appendStreams.isNull(appender);
  }
}
