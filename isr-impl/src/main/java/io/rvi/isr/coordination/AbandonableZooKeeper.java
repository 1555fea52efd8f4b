package io.rvi.isr.coordination;

import static io.rvi.isr.coordination.FastReconnectHostProvider.serversOf;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * A ZooKeeper handle that can be abandoned as if its process had been killed. If the client has
 * given up the session but the servers have not expired it, a new handle can resume the session.
 *
 * <p>Both ZooKeeper's client and Curator give up a session when no server has responded for the
 * session timeout. However, no session expires while the ensemble has no quorum, and each session
 * gets its full timeout again once the quorum is back. If the nodes returned with new sessions,
 * they would all be mistaken for restarted nodes and leave the in-sync sets at once.
 */
@SuppressWarnings("try") // The inherited close() can be interrupted; Curator calls it.
final class AbandonableZooKeeper extends ZooKeeper {
  /**
   * A timeout that stands for "endless": about six hours. It cannot be longer, because Curator
   * multiplies it by 100 as an int.
   */
  static final int ENDLESS_MS = Integer.MAX_VALUE / 100;

  private final Guard guard;
  private final FastReconnectHostProvider servers;
  private final int askedTimeoutMs;
  private final long madeNanos = System.nanoTime();

  private AbandonableZooKeeper(
      String connectString, int sessionTimeoutMs, Guard watcher, FastReconnectHostProvider servers)
      throws IOException {
    super(connectString, sessionTimeoutMs, watcher, false, servers, servers.clientConfig());
    this.guard = watcher;
    this.servers = servers;
    this.askedTimeoutMs = sessionTimeoutMs;
  }

  private AbandonableZooKeeper(
      String connectString,
      int sessionTimeoutMs,
      Guard watcher,
      AbandonableZooKeeper before,
      FastReconnectHostProvider servers)
      throws IOException {
    super(
        connectString,
        sessionTimeoutMs,
        watcher,
        before.getSessionId(),
        before.getSessionPasswd(),
        false,
        servers,
        servers.clientConfig());
    this.guard = watcher;
    this.servers = servers;
    this.askedTimeoutMs = sessionTimeoutMs;
  }

  /** Opens a handle with a new session. */
  static AbandonableZooKeeper open(String connectString, int sessionTimeoutMs, Watcher watcher)
      throws IOException {
    return open(
        connectString,
        sessionTimeoutMs,
        watcher,
        FastReconnectHostProvider.forNewSession(serversOf(connectString), sessionTimeoutMs));
  }

  static AbandonableZooKeeper open(
      String connectString,
      int sessionTimeoutMs,
      Watcher watcher,
      FastReconnectHostProvider servers)
      throws IOException {
    return new AbandonableZooKeeper(connectString, sessionTimeoutMs, new Guard(watcher), servers);
  }

  /** Opens a handle that resumes this handle's session, if that session is still alive. */
  AbandonableZooKeeper successor(String connectString, Watcher watcher) throws IOException {
    return new AbandonableZooKeeper(
        connectString,
        askedTimeoutMs,
        new Guard(watcher),
        this,
        FastReconnectHostProvider.forExistingSession(serversOf(connectString), askedTimeoutMs));
  }

  /**
   * Whether the session may outlive this handle. That is possible only if no server has reported
   * the session as expired.
   */
  boolean mayLeaveASession() {
    if (getSessionId() == 0) {
      return false;
    }
    if (servers.wereReached()) {
      return grantedTimeoutMs() > 0;
    }
    // This handle tried to resume a session, but no server accepted it. Either a server reported
    // the session as expired, or the handle stopped trying and the session may still be alive. The
    // handle stops trying only after a full session timeout.
    return System.nanoTime() - madeNanos >= TimeUnit.MILLISECONDS.toNanos(askedTimeoutMs);
  }

  /**
   * Reports a practically endless timeout, because Curator gives up a session once it has been
   * disconnected for the timeout that this method returns.
   */
  @Override
  public int getSessionTimeout() {
    return ENDLESS_MS;
  }

  /** The session timeout that the ensemble granted, or 0 if the session has expired. */
  int grantedTimeoutMs() {
    return super.getSessionTimeout();
  }

  /**
   * Closes the socket and stops the threads without closing the session. The session's ephemeral
   * znodes remain until the server expires it.
   *
   * <p>The call waits for the connection's thread to end. An interrupt ends only that wait, and
   * stays pending; the handle is closed all the same.
   */
  void abandon() {
    guard.disconnect = cnxn::disconnect;
    // If its thread is interrupted, disconnect() stops the event thread without waiting for the
    // connection's thread, and the guard gets no more events. Nothing can interrupt this thread.
    Thread closer = new Thread(cnxn::disconnect, "zookeeper-abandon");
    closer.setDaemon(true);
    closer.start();
    try {
      closer.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Closes the session, unless the handle has been abandoned. Such a handle can still be connected
   * for a moment if {@link #abandon} was interrupted.
   */
  @Override
  public synchronized void close() throws InterruptedException {
    if (guard.disconnect == null) {
      super.close();
    }
  }

  /** Keeps the guard, because Curator replaces the watcher when it closes a handle. */
  @Override
  public synchronized void register(Watcher watcher) {
    guard.next = watcher;
  }

  /**
   * Passes events on, and disconnects an abandoned handle again if it connects. ZooKeeper's client
   * overwrites the state CLOSED with CONNECTED if it is just processing the server's handshake. It
   * would then keep the session alive, and {@link #abandon} would wait for its thread forever.
   */
  private static final class Guard implements Watcher {
    private volatile Watcher next;

    /** Null until the handle is abandoned. */
    private volatile @Nullable Runnable disconnect;

    Guard(Watcher next) {
      this.next = next;
    }

    @Override
    public void process(WatchedEvent event) {
      Runnable again = disconnect;
      if (again != null && event.getState() == Event.KeeperState.SyncConnected) {
        again.run();
      }
      next.process(event);
    }
  }
}
