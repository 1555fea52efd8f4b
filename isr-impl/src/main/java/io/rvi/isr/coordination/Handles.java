package io.rvi.isr.coordination;

import java.io.IOException;
import org.apache.curator.utils.ZookeeperFactory;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Creates the ZooKeeper handles of one connection for Curator, and keeps the newest. If the client
 * has given up a session that the servers have not expired, the next handle resumes that session.
 *
 * <p>After {@link #end}, no handle is created and none stays open. Without this guarantee, closing
 * Curator while it is replacing a handle would leak the new handle's threads and session.
 */
final class Handles implements ZookeeperFactory {
  private final Factory factory;
  private volatile @Nullable AbandonableZooKeeper newest;
  private volatile boolean ending;

  /** Creates a handle with a new session. */
  interface Factory {
    AbandonableZooKeeper make(String connectString, int sessionTimeoutMs, Watcher watcher)
        throws IOException;
  }

  Handles(Factory factory) {
    this.factory = factory;
  }

  /** The newest handle, or null before the first. */
  @Nullable AbandonableZooKeeper newest() {
    return newest;
  }

  /** Refuses to create further handles. Must be called before Curator is closed. */
  void beginEnd() {
    ending = true;
  }

  /** Abandons any handle that Curator may leave open when it is closed. */
  void end() {
    AbandonableZooKeeper last = newest;
    if (last != null) {
      last.abandon();
    }
  }

  @Override
  public ZooKeeper newZooKeeper(
      String connectString, int sessionTimeoutMs, Watcher watcher, boolean canBeReadOnly)
      throws IOException {
    refuseAtEnd();
    AbandonableZooKeeper before = newest;
    AbandonableZooKeeper made =
        before != null && before.mayLeaveASession()
            ? before.successor(connectString, watcher)
            : factory.make(connectString, sessionTimeoutMs, watcher);
    newest = made;
    if (ending) {
      made.abandon(); // end() may have missed this handle.
    }
    refuseAtEnd();
    return made;
  }

  private void refuseAtEnd() {
    if (ending) {
      throw new IllegalStateException("closed: no further session");
    }
  }
}
