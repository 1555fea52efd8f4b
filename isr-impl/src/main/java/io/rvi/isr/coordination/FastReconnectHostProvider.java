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
 * <p>Once it has been connected, ZooKeeper's client sleeps for up to a second before each further
 * attempt, and no setting shortens that. With a failure detection time below a second, many
 * sessions would expire during that sleep, so losing a single server would remove live nodes from
 * the cluster. The client asks for the next server on the thread that is about to sleep, so setting
 * that thread's interrupt flag ends the sleep at once. The client reads {@code
 * DISABLE_AUTO_WATCH_RESET} on each new connection. This class watches for that read, which shows
 * that the client will sleep before later attempts.
 */
final class FastReconnectHostProvider implements HostProvider {
  /** How long the client sleeps after each failed attempt. This sleep cannot be shortened. */
  private static final long CLIENT_PAUSE_MS = 100;

  /**
   * The number of connection attempts per session timeout, if that timeout is at least a second. A
   * shorter timeout allows fewer attempts.
   */
  private static final int ATTEMPTS_A_SESSION = 10;

  private static final long LONGEST_PAUSE_MS = 1_000;

  private final HostProvider servers;
  private final long pauseMs;
  private volatile @Nullable Thread dialling;
  private volatile boolean reached;
  private volatile boolean sleepsNext;
  private volatile boolean failed;

  FastReconnectHostProvider(String connectString, int sessionTimeoutMs) {
    this.servers =
        new StaticHostProvider(new ConnectStringParser(connectString).getServerAddresses());
    long betweenMs = Math.min(LONGEST_PAUSE_MS, sessionTimeoutMs / ATTEMPTS_A_SESSION);
    this.pauseMs = Math.max(0, betweenMs - CLIENT_PAUSE_MS);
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

  @Override
  public int size() {
    return servers.size();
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
