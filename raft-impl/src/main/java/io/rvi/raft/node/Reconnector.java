package io.rvi.raft.node;

import io.rvi.api.NodeId;
import io.rvi.raft.machine.FollowerProgress;
import io.rvi.raft.wire.Names;
import io.rvi.spi.Endpoint;
import io.rvi.spi.NodeSpec;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the gRPC connections to a peer that was unreachable, as soon as it is reachable again.
 *
 * <p>While packets are lost, TCP doubles the pause between retransmissions, up to two minutes.
 * After the network recovers, an old connection therefore stays silent for about as long as the
 * outage lasted.
 *
 * <p>This class dials a peer that does not answer until the peer accepts a connection. A peer that
 * is merely slow or paused accepts the first attempt, so its existing connections and their queued
 * data are kept. Peers that answer are never dialled. Thread-safe.
 */
final class Reconnector {
  private static final Logger LOG = LoggerFactory.getLogger(Reconnector.class);
  private static final long PERIOD_MS = 250;
  private static final int DIAL_MAX_MS = 1_000;

  /** A leader dials a follower that has been silent for this long. */
  private static final long SILENCE_MAX_MS = 1_000;

  /**
   * The number of failed dials after which a peer counts as unreachable. A single failure may be
   * one lost packet.
   */
  private static final int FAILED_DIALS_MIN = 2;

  private final NodeSpec spec;
  private final Supplier<List<RaftServer.Division>> led;
  private final Consumer<RaftPeerId> reconnect;
  private final Set<NodeId> suspects = ConcurrentHashMap.newKeySet();
  private final ScheduledThreadPoolExecutor threads;
  private volatile boolean started;

  /**
   * Creates a reconnector that is idle until {@link #start}.
   *
   * @param led supplies the groups that this node leads
   * @param reconnect drops every connection that this node has opened to a peer
   */
  Reconnector(
      NodeSpec spec, Supplier<List<RaftServer.Division>> led, Consumer<RaftPeerId> reconnect) {
    this.spec = spec;
    this.led = led;
    this.reconnect = reconnect;
    this.threads = Timers.create(spec.id(), "reconnector");
    // Use one thread per peer, because a dial blocks, and a peer that is down must not delay a peer
    // that has returned.
    threads.setCorePoolSize(spec.peers().size());
  }

  void start() {
    started = true;
    var unused =
        threads.scheduleWithFixedDelay(
            this::findSilentFollowers, SILENCE_MAX_MS, SILENCE_MAX_MS, TimeUnit.MILLISECONDS);
  }

  void close() {
    threads.shutdownNow(); // A dial ignores the interrupt, and ends by its own timeout.
  }

  /** Reports that a request to a peer has failed or may never be answered. Does not block. */
  void suspect(RaftPeerId peer) {
    NodeId node = Names.node(peer);
    Endpoint endpoint = spec.peers().get(node);
    if (started && endpoint != null && suspects.add(node)) {
      scheduleDial(node, endpoint, 0);
    }
  }

  private void findSilentFollowers() {
    try {
      followers()
          .filter(follower -> follower.silentMs() > SILENCE_MAX_MS)
          .forEach(follower -> suspect(follower.id()));
    } catch (RuntimeException e) { // An uncaught exception would cancel all later rounds.
      LOG.warn("{}: looking for silent followers: {}", spec.id(), e.toString());
    }
  }

  private Stream<FollowerProgress> followers() {
    return led.get().stream().flatMap(group -> FollowerProgress.of(group.getInfo()).stream());
  }

  /**
   * Whether the peer has recently responded as a follower. On a slow link, a dial can time out
   * behind queued data even though the existing connections work.
   */
  private boolean answers(NodeId peer) {
    try {
      return followers()
          .anyMatch(one -> one.id().equals(Names.peer(peer)) && one.silentMs() <= SILENCE_MAX_MS);
    } catch (RuntimeException closing) { // If uncaught, this would stop all dialling.
      return false;
    }
  }

  private void scheduleDial(NodeId peer, Endpoint endpoint, long failures) {
    try {
      var unused =
          threads.schedule(() -> dial(peer, endpoint, failures), PERIOD_MS, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closed) {
      suspects.remove(peer);
    }
  }

  private void dial(NodeId peer, Endpoint endpoint, long failures) {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), DIAL_MAX_MS);
    } catch (IOException unreachable) {
      scheduleDial(peer, endpoint, answers(peer) ? 0 : failures + 1);
      return;
    }
    suspects.remove(peer);
    if (failures >= FAILED_DIALS_MIN && !threads.isShutdown()) {
      LOG.info("{}: {} is reachable again; replacing the connections to it", spec.id(), peer);
      reconnect.accept(Names.peer(peer));
    }
  }
}
