package io.rvi.isr.coordination;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/**
 * A ZooKeeper handle that can be abandoned as if its process had been killed, and whose session a
 * new handle can resume if only the client has given it up.
 *
 * <p>Both ZooKeeper's client and Curator give up a session when no server has responded for the
 * session timeout. However, no session expires while the ensemble has no quorum, and each gets its
 * full timeout again afterwards. If the nodes returned with new sessions, they would all be taken
 * for restarted nodes and leave the in-sync sets at once.
 */
@SuppressWarnings("try") // The inherited close() can be interrupted; Curator calls it.
final class AbandonableZooKeeper extends ZooKeeper {
  /** About six hours. It cannot be longer, because Curator multiplies it by 100 as an int. */
  static final int ENDLESS_MS = Integer.MAX_VALUE / 100;

  private final FastReconnectHostProvider servers;
  private final int askedTimeoutMs;
  private final long madeNanos = System.nanoTime();

  private AbandonableZooKeeper(
      String connectString,
      int sessionTimeoutMs,
      Watcher watcher,
      FastReconnectHostProvider servers)
      throws IOException {
    super(connectString, sessionTimeoutMs, watcher, false, servers, servers.clientConfig());
    this.servers = servers;
    this.askedTimeoutMs = sessionTimeoutMs;
  }

  private AbandonableZooKeeper(
      String connectString,
      int sessionTimeoutMs,
      Watcher watcher,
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
    this.servers = servers;
    this.askedTimeoutMs = sessionTimeoutMs;
  }

  /** Opens a handle with a new session. */
  static AbandonableZooKeeper open(String connectString, int sessionTimeoutMs, Watcher watcher)
      throws IOException {
    return new AbandonableZooKeeper(
        connectString,
        sessionTimeoutMs,
        watcher,
        new FastReconnectHostProvider(connectString, sessionTimeoutMs));
  }

  /** Opens a handle that resumes this handle's session, if that session is still alive. */
  AbandonableZooKeeper successor(String connectString, Watcher watcher) throws IOException {
    return new AbandonableZooKeeper(
        connectString,
        askedTimeoutMs,
        watcher,
        this,
        new FastReconnectHostProvider(connectString, askedTimeoutMs));
  }

  /** Whether the session may outlive this handle, because no server has reported it as expired. */
  boolean mayLeaveASession() {
    if (getSessionId() == 0) {
      return false;
    }
    if (servers.wereReached()) {
      return grantedTimeoutMs() > 0;
    }
    // A successor that reached no server gives up only after a full session timeout.
    return System.nanoTime() - madeNanos >= TimeUnit.MILLISECONDS.toNanos(askedTimeoutMs);
  }

  /**
   * Reports an endless timeout, because Curator gives up a session after being cut off that long.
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
   */
  void abandon() {
    cnxn.disconnect();
  }
}
