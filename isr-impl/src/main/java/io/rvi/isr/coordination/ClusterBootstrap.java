package io.rvi.isr.coordination;

import io.rvi.spi.StartException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.data.Stat;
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
  private final Retries retries;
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
      Retries retries,
      Listener listener) {
    this.paths = paths;
    this.connectString = connectString;
    this.expected = expected;
    this.loopExecutor = loopExecutor;
    this.retries = retries;
    this.listener = listener;
  }

  /** Starts the bootstrap, or restarts it after a reconnect. */
  void begin(Session by) {
    if (expected == null) {
      create(by, 0);
    } else {
      identify(by);
    }
  }

  /**
   * Creates the parents from the given one on, and then the cluster id. Each step waits for the one
   * before it, so that a refusal cannot leave a cluster that has an id but lacks a parent.
   */
  private void create(Session by, int step) {
    List<String> parents = paths.parents();
    boolean isId = step == parents.size();
    String path = isId ? paths.clusterId() : parents.get(step);
    Runnable next = isId ? () -> identify(by) : () -> create(by, step + 1);
    by.handle()
        .create(
            path,
            isId ? UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8) : NOTHING,
            Paths.OPEN,
            CreateMode.PERSISTENT,
            (int code, String at, Object context, String name) ->
                loopExecutor.run(() -> created(Code.get(code), path, next, () -> create(by, step))),
            null);
  }

  private void created(Code code, String path, Runnable next, Runnable again) {
    switch (code) {
      // A server checks the parent's ACL first, so it also answers NOAUTH if the znode exists. The
      // read of the cluster id shows whether a denial or a missing chroot matters.
      case OK, NODEEXISTS, NOAUTH, NONODE -> next.run();
      default -> retries.failed(code, path, again);
    }
  }

  private void identify(Session by) {
    by.handle()
        .getData(
            paths.clusterId(),
            false,
            (code, at, context, data, stat) ->
                loopExecutor.run(() -> identified(by, Code.get(code), data, stat)),
            null);
  }

  private void identified(Session by, Code code, byte @Nullable [] data, @Nullable Stat stat) {
    if (stat != null) {
      compare(ZNode.of(paths.clusterId(), data, stat));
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
    } else {
      retries.failed(code, paths.clusterId(), () -> identify(by));
    }
  }

  private void compare(ZNode id) {
    UUID found;
    try {
      found = UUID.fromString(id.text());
    } catch (IllegalArgumentException e) {
      listener.foreign(
          new StartException(
              StartException.Kind.SERVICE,
              ("ZooKeeper at %s holds \"%s\" in %s, which is not a cluster id: restore that"
                      + " znode, or delete it if the cluster is new")
                  .formatted(connectString, id.text(), id.path()),
              e));
      return;
    }
    if (expected == null || expected.equals(found)) {
      listener.bootstrapped(found);
    } else {
      foreign("holds cluster " + found);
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
