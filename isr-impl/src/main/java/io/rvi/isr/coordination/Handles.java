package io.rvi.isr.coordination;

import java.io.IOException;
import org.apache.curator.utils.ZookeeperFactory;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Makes the handles of one connection for Curator, and keeps the newest. One that only the client
 * gave up is replaced by a handle of the same session. After {@link #end} no handle is made and
 * none stays open: Curator may be replacing one while it is closed, and would leave the new one to
 * itself, with its threads and its session.
 */
final class Handles implements ZookeeperFactory {
  private final Factory factory;
  private volatile @Nullable AbandonableZooKeeper newest;
  private volatile boolean ending;

  /** Makes a handle with a session of its own. */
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

  /** From now on none is made; called before Curator is closed. */
  void beginEnd() {
    ending = true;
  }

  /** Ends what Curator may have left open; called when it is closed. */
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
      made.abandon(); // end() may have looked just before.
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
