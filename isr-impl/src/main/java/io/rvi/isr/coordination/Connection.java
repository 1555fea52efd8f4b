package io.rvi.isr.coordination;

import java.util.Properties;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * Keeps a session with the ensemble alive through Curator, which replaces the handle when a session
 * has expired and retries for ever. Curator retries no request: requests go to the handle ({@link
 * Session}), because who sends a request again must know in which session the first one went.
 *
 * <p>Nodes dial the connect string and nothing else: Curator's ensemble tracker, which would
 * replace it by the addresses that the servers announce, is off.
 */
final class Connection {
  private static final int CLOSE_WAIT_MS = 2_000;

  private static final String RENEGOTIATION_PROPERTY = "jdk.tls.rejectClientInitiatedRenegotiation";

  static {
    // ZooKeeper's first client configuration sets this property, even without TLS. That would
    // change every TLS server of the application.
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

  // What was told last, on the loop.
  private long sessionId;
  private boolean isConnected;

  /** What is told, on the loop and in order. */
  interface Listener {
    /** Connected; the session is another than before when its id is. */
    void connected(Session session);

    /** The connection broke; the session may still live. */
    void suspended();

    /** The session expired, as the ensemble says. */
    void lost();
  }

  Connection(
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

  /** Ends the session in order, which removes its ephemeral znodes; waits seconds at the most. */
  void close() {
    handles.beginEnd();
    AbandonableZooKeeper current = handles.newest();
    if (current != null && !current.getState().isConnected()) {
      // Nobody hears a goodbye; waiting for one would only delay the stop.
      current.abandon();
    }
    curator.close();
    handles.end();
  }

  /** Ends as a killed process would: the session is left to expire. */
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
      // It broke again since; the next change of state tells.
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
   * Curator says so once, though the next handle may go on with the session, or fail to; and after
   * a pause of this process without having said that the connection broke.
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
