package io.rvi.isr.coordination;

import io.rvi.spi.StartException;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;

/**
 * Creates a new cluster's persistent znodes, and checks which cluster ZooKeeper holds. Every step
 * is idempotent, so several nodes may run it at once.
 */
final class ClusterBootstrap {
  private static final byte[] NOTHING = {};

  private final Paths paths;
  private final String connectString;
  private final @Nullable UUID expected;
  private final LoopExecutor loopExecutor;
  private final Listener listener;

  /**
   * Receives the bootstrap's result on the event loop. A broken connection is not reported, because
   * the bootstrap restarts after the reconnect.
   */
  interface Listener {
    /** Reports that the cluster's znodes exist. */
    void bootstrapped(UUID clusterId);

    /**
     * Reports that the ensemble denies access, or does not contain the cluster that this node's
     * data directory belongs to.
     */
    void foreign(StartException reason);
  }

  /**
   * Creates the bootstrap.
   *
   * @param expected the cluster id in the node's data directory, or null if the directory is new
   */
  ClusterBootstrap(
      Paths paths,
      String connectString,
      @Nullable UUID expected,
      LoopExecutor loopExecutor,
      Listener listener) {
    this.paths = paths;
    this.connectString = connectString;
    this.expected = expected;
    this.loopExecutor = loopExecutor;
    this.listener = listener;
  }

  /** Starts the bootstrap, or restarts it after a reconnect. */
  void begin(Session by) {
    if (expected == null) {
      createZNodes(by);
    } else {
      identify(by);
    }
  }

  /**
   * Creates the cluster's znodes and then reads the cluster id. ZooKeeper executes a connection's
   * requests in order, so only the last response matters.
   */
  private void createZNodes(Session by) {
    for (String parent : paths.parents()) {
      create(by, parent, NOTHING);
    }
    create(by, paths.clusterId(), UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
    identify(by);
  }

  /**
   * Creates a znode and ignores the response, because the subsequent read of the cluster id shows
   * the outcome.
   */
  private void create(Session by, String path, byte[] content) {
    by.handle()
        .create(
            path,
            content,
            Paths.OPEN,
            CreateMode.PERSISTENT,
            (int code, String at, Object context, String name) -> {},
            null);
  }

  private void identify(Session by) {
    by.handle()
        .getData(
            paths.clusterId(),
            false,
            (code, at, context, data, stat) ->
                loopExecutor.run(() -> identified(Code.get(code), data)),
            null);
  }

  private void identified(Code code, byte @Nullable [] data) {
    if (code == Code.OK && data != null) {
      UUID found = UUID.fromString(new String(data, StandardCharsets.UTF_8));
      if (expected == null || expected.equals(found)) {
        listener.bootstrapped(found);
      } else {
        foreign("holds cluster " + found);
      }
    } else if (code == Code.NONODE && expected != null) {
      foreign("holds no cluster");
    } else if (code == Code.NONODE || code == Code.NOAUTH) {
      listener.foreign(
          new StartException(
              StartException.Kind.SERVICE,
              "ZooKeeper at "
                  + connectString
                  + " does not allow creating or reading "
                  + paths.root()
                  + ": check that the chroot, if any, exists and that its ACL allows world:anyone",
              null));
    }
  }

  /**
   * Returns whether the ensemble still holds this node's cluster, and notifies the listener if not.
   * The ensemble may have been emptied and reused while a running node was disconnected.
   *
   * @param known the id of the node's cluster
   * @param id the znode with the ensemble's current cluster id, or null if there is none
   */
  boolean isStill(UUID known, @Nullable ZNode id) {
    if (id != null && id.text().equals(known.toString())) {
      return true;
    }
    foreign(id == null ? "holds no cluster" : "holds cluster " + id.text(), known);
    return false;
  }

  private void foreign(String found) {
    foreign(found, expected);
  }

  private void foreign(String found, @Nullable UUID ours) {
    listener.foreign(
        new StartException(
            StartException.Kind.STORAGE,
            "ZooKeeper at "
                + connectString
                + " "
                + found
                + " under "
                + paths.root()
                + ", but the data directory belongs to cluster "
                + ours
                + ": use that cluster's ZooKeeper or restore its backup. To join a new cluster"
                + " instead, keep this directory, which may hold the only copy of its records, and"
                + " configure an empty directory",
            null));
  }
}
