package io.rvi.isr.coordination;

import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.StaticHostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/**
 * Provides an ensemble's servers in the same order as ZooKeeper's own provider, but makes the
 * client reconnect within a fraction of the session timeout.
 *
 * <p>After its first connection, ZooKeeper's client sleeps for up to a second before each
 * connection attempt, and no setting shortens that sleep. With a failure detection time below a
 * second, many sessions would expire during the sleep, so losing a single server would remove live
 * nodes from the cluster.
 *
 * <p>The client asks this provider for the next server on the thread that is about to sleep. The
 * provider sets that thread's interrupt flag, which ends the sleep at once. To know whether a sleep
 * will follow, the provider watches for the client to read {@code DISABLE_AUTO_WATCH_RESET}. The
 * client reads that setting on each new connection, and from then on it sleeps before every
 * attempt.
 *
 * <p>The client limits each attempt to the session timeout divided by {@link #size}, so that it can
 * try every server before its session expires. A new session cannot expire yet, and takes a quorum
 * write to create, so this provider reports fewer servers until the client has set that limit.
 */
final class FastReconnectHostProvider implements HostProvider {
  /** How long the client sleeps after each failed attempt. This sleep cannot be shortened. */
  private static final long CLIENT_PAUSE_MS = 100;

  /**
   * The target number of connection attempts per session timeout. A timeout below one second allows
   * fewer attempts. A timeout above ten seconds gets more, because the pause between attempts is
   * capped.
   */
  private static final int ATTEMPTS_A_SESSION = 10;

  private static final long LONGEST_PAUSE_MS = 1_000;

  /**
   * The least time for an attempt to create a session, unless the session timeout is shorter. That
   * covers two round trips between any regions. More would let one hung server delay a start.
   */
  private static final int NEW_SESSION_MS = 1_000;

  private final HostProvider servers;
  private final int firstSize;
  private final long pauseMs;
  private volatile @Nullable Thread dialling;
  private volatile boolean reached;
  private volatile boolean sleepsNext;
  private volatile boolean failed;

  private FastReconnectHostProvider(HostProvider servers, int sessionTimeoutMs, int firstSize) {
    this.servers = servers;
    this.firstSize = firstSize;
    long betweenMs = Math.min(LONGEST_PAUSE_MS, sessionTimeoutMs / ATTEMPTS_A_SESSION);
    this.pauseMs = Math.max(0, betweenMs - CLIENT_PAUSE_MS);
  }

  static FastReconnectHostProvider forNewSession(HostProvider servers, int sessionTimeoutMs) {
    int attempts = Math.max(1, sessionTimeoutMs / NEW_SESSION_MS);
    return new FastReconnectHostProvider(
        servers, sessionTimeoutMs, Math.min(attempts, servers.size()));
  }

  static FastReconnectHostProvider forExistingSession(HostProvider servers, int sessionTimeoutMs) {
    return new FastReconnectHostProvider(servers, sessionTimeoutMs, servers.size());
  }

  /** ZooKeeper's own provider of the servers in a connect string. */
  static HostProvider serversOf(String connectString) {
    return new StaticHostProvider(new ConnectStringParser(connectString).getServerAddresses());
  }

  /** Whether any server has accepted the session. */
  boolean wereReached() {
    return reached;
  }

  /** The configuration for a client that uses this provider. */
  ZKClientConfig clientConfig() {
    return new ZKClientConfig() {
      @Override
      public boolean getBoolean(String key) {
        // The client's constructor also reads this key, but not on the connecting thread.
        if (key.equals(DISABLE_AUTO_WATCH_RESET) && Thread.currentThread() == dialling) {
          sleepsNext = true;
        }
        return super.getBoolean(key);
      }
    };
  }

  /** The client calls this in its constructor, and again whenever a server accepts it. */
  @Override
  public int size() {
    return dialling == null ? firstSize : servers.size();
  }

  /** Called only by the client's thread, just before it connects. */
  @Override
  public InetSocketAddress next(long spinDelay) {
    dialling = Thread.currentThread();
    if (failed) {
      LockSupport.parkNanos(pauseMs * 1_000_000);
    }
    failed = true;
    InetSocketAddress next = servers.next(0);
    if (sleepsNext) {
      // Interrupt only if a sleep follows. Otherwise the interrupt would keep the thread from
      // waiting for its socket.
      Thread.currentThread().interrupt();
    }
    return next;
  }

  @Override
  public void onConnected() {
    reached = true;
    failed = false;
    servers.onConnected();
  }

  @Override
  public boolean updateServerList(
      Collection<InetSocketAddress> addresses, InetSocketAddress current) {
    return servers.updateServerList(addresses, current);
  }
}
