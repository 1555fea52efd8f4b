package io.rvi.raft.tuning;

import io.rvi.raft.tuning.internal.Members;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc.RaftServerProtocolServiceStub;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.DataQueue;
import org.apache.ratis.util.PeerProxyMap;

/** Access to the gRPC channels and streams that Ratis keeps to each peer. */
public final class PeerChannels {
  private PeerChannels() {}

  /** Makes the channels to a peer reconnect now if they are backing off after a failure. */
  public static void skipBackoff(GrpcServicesImpl transport, RaftPeerId peer) throws IOException {
    PeerProxyMap<?> peers = transport.getProxies();
    try {
      Members.get().resetBackoff.attempt(peers.getProxy(peer));
    } catch (InvocationTargetException e) {
      throw new IOException("can't reconnect to " + peer, e);
    }
  }

  /** The stub of the channel that carries entries to a peer. */
  public static RaftServerProtocolServiceStub stub(GrpcServicesImpl transport, RaftPeerId peer)
      throws IOException {
    PeerProxyMap<?> peers = transport.getProxies();
    return (RaftServerProtocolServiceStub) Members.get().peerStub.get(peers.getProxy(peer));
  }

  /**
   * Discards a half-built message, which would otherwise make the next message fail. The caller
   * must hold the appender's lock.
   */
  public static void dropUnsentEntries(GrpcLogAppender appender) {
    ((DataQueue<?>) Members.get().unsentEntries.get(appender)).clear();
  }

  /** Whether an appender's next message opens a new stream. Call it under the appender's lock. */
  public static boolean lacksStream(GrpcLogAppender appender) {
    return Members.get().appendStreams.getOrNull(appender) == null;
  }
}
