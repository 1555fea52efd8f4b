package io.rvi.isr.coordination;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/**
 * A ZooKeeper handle that can also end as that of a killed process does, and whose session another
 * one can take up when only the client has given it up.
 *
 * <p>ZooKeeper's client gives a session up when it has heard of no server for longer than the
 * session timeout, and so does Curator. But while an ensemble has no quorum no session expires, and
 * afterwards each has its whole timeout again. Nodes that came back in other sessions would be
 * taken for restarted ones, and leave the in-sync sets, all at once.
 */
@SuppressWarnings("try") // Its close() may be interrupted, by inheritance; Curator calls it.
final class AbandonableZooKeeper extends ZooKeeper {
  /** Six hours; Curator multiplies by 100 in an int. */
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

  /** A handle with a session of its own. */
  static AbandonableZooKeeper open(String connectString, int sessionTimeoutMs, Watcher watcher)
      throws IOException {
    return new AbandonableZooKeeper(
        connectString,
        sessionTimeoutMs,
        watcher,
        new FastReconnectHostProvider(connectString, sessionTimeoutMs));
  }

  /** A handle that goes on with this one's session, if that lives. */
  AbandonableZooKeeper successor(String connectString, Watcher watcher) throws IOException {
    return new AbandonableZooKeeper(
        connectString,
        askedTimeoutMs,
        watcher,
        this,
        new FastReconnectHostProvider(connectString, askedTimeoutMs));
  }

  /**
   * Whether this handle ended, if it did, without the ensemble having said that its session did.
   */
  boolean mayLeaveASession() {
    if (getSessionId() == 0) {
      return false;
    }
    if (servers.wereReached()) {
      return grantedTimeoutMs() > 0;
    }
    // A successor that nobody answered gives up after a session timeout and not before.
    return System.nanoTime() - madeNanos >= TimeUnit.MILLISECONDS.toNanos(askedTimeoutMs);
  }

  /** For Curator, which gives a session up once it was out of reach for so long. */
  @Override
  public int getSessionTimeout() {
    return ENDLESS_MS;
  }

  /** The session timeout that the ensemble granted, in milliseconds; 0 when the session expired. */
  int grantedTimeoutMs() {
    return super.getSessionTimeout();
  }

  /**
   * Closes the socket and ends the threads, but not the session: it expires at the server, and its
   * ephemeral znodes stay until then.
   */
  void abandon() {
    cnxn.disconnect();
  }
}
