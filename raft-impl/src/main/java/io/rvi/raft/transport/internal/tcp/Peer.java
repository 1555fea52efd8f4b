package io.rvi.raft.transport.internal.tcp;

import io.rvi.raft.link.internal.tcp.Connection;
import io.rvi.raft.link.internal.tcp.Frame;
import io.rvi.raft.link.internal.tcp.GrpcPeerException;
import io.rvi.raft.link.internal.tcp.NetworkThread;
import io.rvi.raft.transport.ReplicaChecks;
import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;

/**
 * The two connections from a node to one peer, which all groups share. One carries entries. The
 * other carries heartbeats and votes, which therefore never queue behind entries.
 *
 * <p>If either connection ends, both are closed. This is needed because a connection notices a
 * restart of the peer's host only when it sends something, and the connection for entries may just
 * be waiting for replies. Thread-safe.
 */
final class Peer implements Connection.Listener {
  private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(20);

  private final NetworkThread network;
  private final Endpoint endpoint;
  private final int bodyBytesMax;
  private final ReplicaChecks checks;
  private final Set<TcpAppender> appenders = ConcurrentHashMap.newKeySet();

  /** The current pair of connections. Only the network thread replaces it. */
  private volatile Connections connections;

  // The next two fields are accessed only on the network thread.
  private long keepAliveDueNanos = System.nanoTime() + KEEP_ALIVE_INTERVAL.toNanos();
  private boolean keepAliveInFlight;

  private record Connections(Connection entries, Connection control) {}

  Peer(NetworkThread network, Endpoint endpoint, int bodyBytesMax, ReplicaChecks checks) {
    this.network = network;
    this.endpoint = endpoint;
    this.bodyBytesMax = bodyBytesMax;
    this.checks = checks;
    this.connections = undialled();
  }

  private Connections undialled() {
    return new Connections(
        new Connection(network, endpoint, bodyBytesMax, this),
        new Connection(network, endpoint, bodyBytesMax, this));
  }

  NetworkThread network() {
    return network;
  }

  Connection entries() {
    return connections.entries();
  }

  Connection control() {
    return connections.control();
  }

  /** Drops both connections. The next request dials again. */
  void disconnect() {
    control().close();
  }

  /** Registers an appender, which then receives every timer tick until it stops. */
  void add(TcpAppender appender) {
    appenders.add(appender);
  }

  void tick() {
    appenders.removeIf(appender -> !appender.isRunning());
    appenders.forEach(TcpAppender::tick);
    keepAlive(System.nanoTime());
  }

  /**
   * Periodically sends a keep-alive on the connection for entries. A firewall could silently drop
   * that connection when it is idle, while heartbeats still pass on the other one.
   */
  private void keepAlive(long nowNanos) {
    if (!appenders.isEmpty() && !keepAliveInFlight && nowNanos - keepAliveDueNanos >= 0) {
      keepAliveDueNanos = nowNanos + KEEP_ALIVE_INTERVAL.toNanos();
      keepAliveInFlight = true;
      entries()
          .call(
              Frame.Kind.PING,
              Empty.getDefaultInstance(),
              null,
              (reply, failure) -> keepAliveInFlight = false);
    }
  }

  @Override
  public void drained() {
    appenders.forEach(TcpAppender::sendWhatIsDue);
  }

  @Override
  public void ended(Connection connection, IOException cause) {
    if (cause instanceof GrpcPeerException mismatch) {
      checks.transportMismatch(String.valueOf(mismatch.getMessage()));
    }
    Connections old = connections;
    if (connection.equals(old.entries()) || connection.equals(old.control())) {
      connections = undialled();
      old.entries().close();
      old.control().close();
    }
  }
}
