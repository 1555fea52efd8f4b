package io.rvi.isr.coordination;

import java.util.Properties;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * Maintains a ZooKeeper session through Curator, which replaces the handle when the session expires
 * and reconnects indefinitely. Requests bypass Curator's retries and go directly to the handle in
 * {@link Session}, because a caller that retries must know which session the first attempt used.
 *
 * <p>Nodes connect only to the addresses in the connect string. Curator's ensemble tracker is off,
 * because it would replace them with the addresses that the servers announce.
 */
final class ZooKeeperConnection {
  private static final int CLOSE_WAIT_MS = 2_000;

  private static final String RENEGOTIATION_PROPERTY = "jdk.tls.rejectClientInitiatedRenegotiation";

  static {
    // Creating the first ZKClientConfig sets this system property, even without TLS. Undo that,
    // because the property would affect every TLS server in the application.
    Properties properties = System.getProperties();
    boolean wasSet = properties.containsKey(RENEGOTIATION_PROPERTY);
    var unused = new ZKClientConfig();
    if (!wasSet) {
      properties.remove(RENEGOTIATION_PROPERTY);
    }
  }

  private final CuratorFramework curator;
  private final LoopExecutor loopExecutor;
  private final Listener listener;
  private final Handles handles;

  // The connection state that was last reported to the listener. Used only on the event loop.
  private long sessionId;
  private boolean isConnected;

  /** Receives changes of the connection state, in order, on the event loop. */
  interface Listener {
    /**
     * Reports that the client has connected. If the session id has changed, the session is a new
     * one.
     */
    void connected(Session session);

    /** Reports that the connection has broken. The session may still be alive. */
    void suspended();

    /** Reports that the ensemble has expired the session. */
    void lost();
  }

  ZooKeeperConnection(
      String connectString, int sessionTimeoutMs, LoopExecutor loopExecutor, Listener listener) {
    this.loopExecutor = loopExecutor;
    this.listener = listener;
    this.handles =
        new Handles(
            (servers, endless, watcher) ->
                AbandonableZooKeeper.open(servers, sessionTimeoutMs, watcher));
    this.curator =
        CuratorFrameworkFactory.builder()
            .connectString(connectString)
            .sessionTimeoutMs(AbandonableZooKeeper.ENDLESS_MS)
            .connectionTimeoutMs(sessionTimeoutMs)
            .retryPolicy(new RetryNTimes(0, 0))
            .ensembleTracker(false)
            .dontUseContainerParents()
            .waitForShutdownTimeoutMs(CLOSE_WAIT_MS)
            .maxCloseWaitMs(CLOSE_WAIT_MS)
            .zookeeperFactory(handles)
            .build();
  }

  void start() {
    curator.getConnectionStateListenable().addListener((client, state) -> changed(state));
    curator.start();
  }

  /** Closes the session, which removes its ephemeral znodes. Blocks for a few seconds at most. */
  void close() {
    handles.beginEnd();
    AbandonableZooKeeper current = handles.newest();
    if (current != null && !current.getState().isConnected()) {
      // No server would receive the close request, so waiting for it would only delay the stop.
      current.abandon();
    }
    curator.close();
    handles.end();
  }

  /** Stops as a killed process would, leaving the session to expire. */
  void abandon() {
    handles.beginEnd();
    handles.end();
    curator.close();
  }

  private void changed(ConnectionState state) {
    switch (state) {
      case CONNECTED, RECONNECTED -> loopExecutor.run(this::connected);
      case SUSPENDED -> loopExecutor.run(this::suspended);
      case LOST -> loopExecutor.run(this::lost);
      case READ_ONLY -> throw new IllegalStateException("no read-only session was asked for");
    }
  }

  private void connected() {
    AbandonableZooKeeper current = handles.newest();
    if (current == null || !current.getState().isConnected()) {
      // The connection has broken again, and another state change will follow.
      return;
    }
    long id = current.getSessionId();
    if (id != sessionId) {
      lost();
      sessionId = id;
    }
    isConnected = true;
    listener.connected(new Session(current, id, current.grantedTimeoutMs()));
  }

  private void suspended() {
    if (isConnected) {
      isConnected = false;
      listener.suspended();
    }
  }

  /**
   * Handles Curator's report of a lost session. Curator reports the loss only once, whether or not
   * the next handle manages to resume the session. If this process was paused, the report can also
   * arrive without an earlier report of a broken connection.
   */
  private void lost() {
    AbandonableZooKeeper current = handles.newest();
    if (current != null && current.getSessionId() == sessionId) {
      suspended();
    } else if (sessionId != 0) {
      sessionId = 0;
      isConnected = false;
      listener.lost();
    }
  }
}
