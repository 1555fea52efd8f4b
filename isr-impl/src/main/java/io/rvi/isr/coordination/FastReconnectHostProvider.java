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
 * The servers of an ensemble, in the order of ZooKeeper's own provider, but dialled again within a
 * part of the session timeout.
 *
 * <p>Once it has had a connection, ZooKeeper's client sleeps for up to a second before each further
 * attempt, and no setting shortens that. Where sessions are to end within a detection time below a
 * second, many would expire while their owners sleep: the loss of a single server would take live
 * nodes out of the cluster. The client asks for the next server on the thread that sleeps next, so
 * an interrupt left on it there ends that sleep as it begins. Whether it is going to sleep is known
 * from a setting that it reads in each new connection.
 */
final class FastReconnectHostProvider implements HostProvider {
  /** After each attempt that failed the client sleeps so long, which nothing shortens. */
  private static final long CLIENT_PAUSE_MS = 100;

  /** Attempts that fit into a session of a second or more; into a shorter one fit fewer. */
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

  /** Whether a server has taken up the session. */
  boolean wereReached() {
    return reached;
  }

  /** The settings of a client that uses these servers. */
  ZKClientConfig clientConfig() {
    return new ZKClientConfig() {
      @Override
      public boolean getBoolean(String key) {
        // The client's constructor reads it too, on a thread that does not dial.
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

  /** Called by the client's thread alone, right before it connects. */
  @Override
  public InetSocketAddress next(long spinDelay) {
    dialling = Thread.currentThread();
    if (failed) {
      LockSupport.parkNanos(pauseMs * 1_000_000);
    }
    failed = true;
    InetSocketAddress next = servers.next(0);
    if (sleepsNext) {
      // Without a sleep to end, the interrupt would keep the thread from waiting for its socket.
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
