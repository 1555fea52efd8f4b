package io.rvi.isr.coordination;

import io.rvi.api.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the ephemeral znode that shows this node to be alive, and ensures that the current
 * session owns it.
 *
 * <p>If the znode already exists, the next step depends on which session owns it:
 *
 * <ul>
 *   <li>If the current session owns it, an earlier request has succeeded and nothing is left to do.
 *   <li>If an earlier session on the same storage owns it, that session is dead, because only one
 *       process at a time can lock the storage. The znode is replaced at once, in one transaction,
 *       since it would otherwise vanish when that session expires.
 *   <li>Otherwise another node is using this id. That node may be dead even though its session has
 *       not expired yet, so this node waits for the id until the start timeout.
 * </ul>
 */
final class Registration {
  static final String STORAGE_ID = "storageId";

  static final String NONCE = "nonce";

  private final String path;
  private final NodeId node;
  private final String storageId;

  private final LoopExecutor loopExecutor;
  private final Retries retries;
  private final Listener listener;
  private final Set<Long> deadSessions = new HashSet<>();
  private @Nullable Session session;
  private long registeredIn;
  private long incarnation;
  private boolean underWay;

  /** Receives the outcome of registration attempts, on the event loop. */
  interface Listener {
    /** Reports that this node is registered. The incarnation increases with each registration. */
    void registered(long incarnation);

    /** Reports that another node currently holds this node's id. */
    void conflict(String message);
  }

  Registration(
      Paths paths,
      NodeId node,
      String storageId,
      LoopExecutor loopExecutor,
      Retries retries,
      Listener listener) {

    this.path = paths.node(node);
    this.node = node;
    this.storageId = storageId;

    this.loopExecutor = loopExecutor;
    this.retries = retries;
    this.listener = listener;
  }

  /** Registers in a new or resumed session, unless the node is already registered in it. */
  void connected(Session connected) {
    Session before = session;
    if (before != null && before.id() != connected.id()) {
      deadSessions.add(before.id());
    }
    session = connected;
    underWay = false;
    ensure();
  }

  void disconnected() {
    underWay = false;
  }

  /** Handles a change of the znode, and registers again if this session no longer owns it. */
  void changed(@Nullable ZNode now) {
    Session by = session;
    if (by != null && (now == null || now.owner() != by.id())) {
      registeredIn = 0;
      ensure();
    }
  }

  /**
   * Whether a session is known to be an earlier session of this node with the same storage. Such a
   * session is dead.
   */
  boolean isDead(long sessionId) {
    return deadSessions.contains(sessionId);
  }

  private void ensure() {
    Session by = session;
    if (by == null || underWay || registeredIn == by.id()) {
      return;
    }
    underWay = true;
    by.handle()
        .create(
            path,
            content(by),
            Paths.OPEN,
            CreateMode.EPHEMERAL,
            (code, at, context, name, stat) ->
                loopExecutor.run(() -> created(by, Code.get(code), stat)),
            null);
  }

  private void created(Session by, Code code, @Nullable Stat stat) {
    if (!by.equals(session)) {
      return;
    }
    if (code == Code.OK && stat != null) {
      done(by, stat.getCzxid());
    } else if (code == Code.NODEEXISTS) {
      look(by);
    } else {
      failed(code);
    }
  }

  private void look(Session by) {
    by.handle()
        .getData(
            path,
            false,
            (code, at, context, data, stat) ->
                loopExecutor.run(
                    () ->
                        looked(
                            by, Code.get(code), stat == null ? null : ZNode.of(path, data, stat))),
            null);
  }

  private void looked(Session by, Code code, @Nullable ZNode found) {
    if (!by.equals(session)) {
      return;
    }
    if (code == Code.NONODE) {
      underWay = false;
      ensure();
    } else if (found == null) {
      failed(code);
    } else if (found.owner() == by.id()) {
      done(by, found.czxid());
    } else if (ZNodeFields.of(found).text(STORAGE_ID).equals(storageId)) {
      deadSessions.add(found.owner());
      replace(by, found);
    } else {
      underWay = false;
      listener.conflict(
          "node id "
              + node
              + " is in use by a node with another data directory ("
              + ZNodeFields.of(found).text(STORAGE_ID)
              + ", session 0x"
              + Long.toHexString(found.owner())
              + "): give this node another id, or stop the other one");
    }
  }

  private void replace(Session by, ZNode old) {
    List<Op> ops =
        List.of(
            Op.delete(path, old.version()),
            Op.create(path, content(by), Paths.OPEN, CreateMode.EPHEMERAL));
    by.handle()
        .multi(
            ops,
            (code, at, context, results) ->
                loopExecutor.run(
                    () -> {
                      if (by.equals(session)) {
                        replaced(by, Code.get(code));
                      }
                    }),
            null);
  }

  private void replaced(Session by, Code code) {
    if (code == Code.OK || code == Code.NONODE || code == Code.BADVERSION) {
      // Whoever has changed the znode, it must be read to learn its owner and czxid.
      look(by);
    } else {
      failed(code);
    }
  }

  /** Starts again from the first step, because the znode may change hands in the meantime. */
  private void failed(Code code) {
    underWay = false;
    retries.failed(code, path, this::ensure);
  }

  private void done(Session by, long czxid) {
    underWay = false;
    registeredIn = by.id();
    if (incarnation != czxid) {
      incarnation = czxid;
      listener.registered(czxid);
    }
  }

  private byte[] content(Session by) {
    return ZNodeFields.at(path).with(STORAGE_ID, storageId).with(NONCE, by).bytes();
  }
}
