package io.rvi.isr.coordination;

import io.rvi.spi.StartException;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;

/**
 * Lays the cluster's persistent znodes, once in its life, and finds out which cluster this is. All
 * steps may be repeated, by several nodes at once.
 */
final class ClusterBootstrap {
  private static final byte[] NOTHING = {};

  private final Paths paths;
  private final String connectString;
  private final @Nullable UUID expected;
  private final LoopExecutor loopExecutor;
  private final Listener listener;

  /** What is told, on the loop; nothing, when the connection breaks: then it is begun again. */
  interface Listener {
    /** The znodes are there. */
    void bootstrapped(UUID clusterId);

    /** The ensemble denies access, or does not hold the cluster of this node's directory. */
    void foreign(StartException reason);
  }

  /**
   * Creates the step.
   *
   * @param expected the cluster id that the node's directory holds, or null for a new directory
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

  /** Begins, or begins again after a reconnect. */
  void begin(Session by) {
    if (expected == null) {
      createZNodes(by);
    } else {
      identify(by);
    }
  }

  /** One connection carries requests out in order, so only the last answer matters. */
  private void createZNodes(Session by) {
    for (String parent : paths.parents()) {
      create(by, parent, NOTHING);
    }
    create(by, paths.clusterId(), UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
    identify(by);
  }

  /** Its outcome shows in the read that follows: an id is there, or the connection broke. */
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
   * Whether the ensemble still holds a cluster; the listener is told if not. One that was emptied
   * may hold another when a running node comes back to it.
   *
   * @param known the cluster that the node is in
   * @param id the id that the ensemble has now, if any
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
