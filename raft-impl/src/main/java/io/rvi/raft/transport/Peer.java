package io.rvi.raft.transport;

import io.rvi.raft.fence.ReplicaChecks;
import io.rvi.raft.link.Addresses;
import io.rvi.raft.link.Connection;
import io.rvi.raft.link.Frame;
import io.rvi.raft.link.NetworkThread;
import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;

/**
 * The two connections from a node to one peer, which all groups share. One carries entries. The
 * other carries heartbeats and votes, which therefore never queue behind entries.
 *
 * <p>If either connection ends, both are replaced, because the other has probably shared its fate.
 * One that is replaced for its {@link Silence} takes the other along only if that is idle and was
 * as quiet, because an idle connection would not notice and has nothing to lose. Thread-safe.
 */
final class Peer implements Connection.Listener {
  private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(20);

  private final NetworkThread network;
  private final SendTurns turns;
  private final RaftPeerId id;
  private final Endpoint endpoint;
  private final int bodyBytesMax;
  private final ReplicaChecks checks;
  private final Set<TcpAppender> appenders = ConcurrentHashMap.newKeySet();
  private final Line entries;
  private final Line control;
  private final Probes probes;

  // The next two fields are accessed only on the network thread.
  private long keepAliveDueNanos = System.nanoTime() + KEEP_ALIVE_INTERVAL.toNanos();
  private boolean keepAliveInFlight;

  /** One of the two connections, across its replacements. Only the network thread changes it. */
  private final class Line {
    private final Silence silence;
    private volatile Connection connection =
        new Connection(network, endpoint, bodyBytesMax, Peer.this);
    private long receivedAtTick;

    Line(long periodNanos) {
      this.silence = new Silence(periodNanos);
    }

    /** Looks after this connection for one tick. Returns whether it needs a probe. */
    boolean tick(long tickNanos, Line other) {
      if (connection.receivedBytes() != receivedAtTick) {
        receivedAtTick = connection.receivedBytes();
        silence.heard(connection.roundTripNanos());
        return false;
      }
      Silence.Step step = silence.passed(tickNanos, connection.owesReply());
      // On a slow link, heartbeats wait behind the entries that are still getting through.
      boolean bothAreQuiet = other.silence.wasQuietDuring(silence);
      if (step == Silence.Step.REPLACE || (silence.isLong() && bothAreQuiet)) {
        checks.fellSilent(id);
      }
      if (step == Silence.Step.PING) {
        connection.call(Frame.Kind.PING, Empty.getDefaultInstance(), null, (reply, failure) -> {});
      } else if (step == Silence.Step.REPLACE) {
        if (bothAreQuiet && !other.connection.owesReply()) {
          other.replace().close();
        }
        replace().close();
      }
      return step == Silence.Step.PROBE;
    }

    /** Returns the old connection, which the caller must close. */
    Connection replace() {
      Connection old = connection;
      connection = new Connection(network, endpoint, bodyBytesMax, Peer.this);
      receivedAtTick = 0;
      silence.restart();
      return old;
    }
  }

  Peer(
      NetworkThread network,
      SendTurns turns,
      RaftPeer peer,
      RaftProperties properties,
      ReplicaChecks checks) {
    this.network = network;
    this.turns = turns;
    this.id = peer.getId();
    this.endpoint = Addresses.parse(peer.getAddress());
    this.bodyBytesMax = Frame.bodyBytesMax(properties);
    this.checks = checks;
    long periodNanos = RaftServerConfigKeys.Rpc.timeoutMax(properties).toLong(TimeUnit.NANOSECONDS);
    this.entries = new Line(periodNanos);
    this.control = new Line(periodNanos);
    this.probes =
        new Probes(
            () -> new Connection(network, endpoint, bodyBytesMax, new Connection.Listener() {}),
            periodNanos,
            () -> {
              entries.silence.reached();
              control.silence.reached();
            });
  }

  NetworkThread network() {
    return network;
  }

  SendTurns turns() {
    return turns;
  }

  Connection entries() {
    return entries.connection;
  }

  Connection control() {
    return control.connection;
  }

  /** Registers an appender, which then receives every timer tick until it stops. */
  void add(TcpAppender appender) {
    appenders.add(appender);
  }

  /** The appenders that were running at the last tick, or have started since. */
  Stream<TcpAppender> appenders() {
    return appenders.stream();
  }

  /** Silence is counted in ticks, so that a pause of this node is not held against the peer. */
  void tick(long tickNanos) {
    boolean entriesNeedProbe = entries.tick(tickNanos, control);
    if (control.tick(tickNanos, entries) || entriesNeedProbe) {
      probes.wanted(tickNanos);
    } else {
      probes.stop();
    }
    appenders.removeIf(appender -> !appender.isRunning());
    appenders.forEach(TcpAppender::tick);
    keepAlive(System.nanoTime());
  }

  private void replaceBoth() {
    Connection oldEntries = entries.replace();
    Connection oldControl = control.replace();
    oldEntries.close();
    oldControl.close();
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
    turns.advance();
  }

  @Override
  public void ended(Connection connection, IOException cause) {
    if (connection.equals(entries()) || connection.equals(control())) {
      replaceBoth();
    }
  }
}
