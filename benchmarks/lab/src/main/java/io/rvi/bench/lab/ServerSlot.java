package io.rvi.bench.lab;

import io.rvi.spi.NodeStatus;
import io.rvi.spi.StartException;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Holds one server of a cluster across restarts. {@link #start} fills the slot with a new server,
 * and {@link #stop} and {@link #kill} empty it.
 */
final class ServerSlot {
  private final String name;
  private final Starter starter;
  private final Watcher watcher;

  /** The server, or null if the slot is empty. A server that exited by itself stays in the slot. */
  private volatile @Nullable Server server;

  /** Creates an empty slot for the named server. */
  ServerSlot(String name, Starter starter, Watcher watcher) {
    this.name = name;
    this.starter = starter;
    this.watcher = watcher;
  }

  /** Starts a new server; the previous one must have ended. */
  public synchronized void start() throws StartException {
    Server current = server;
    if (current != null && current.alive()) {
      throw new IllegalStateException(name + " runs already");
    }
    server = starter.start();
    watcher.changed(true);
  }

  /** Stops the server gracefully, and empties the slot. */
  public synchronized void stop() {
    running().stop();
    server = null;
    watcher.changed(false);
  }

  /** Kills the server, and empties the slot. */
  public synchronized void kill() {
    running().kill();
    server = null;
    watcher.changed(false);
  }

  public synchronized void pause() {
    running().pause();
  }

  public synchronized void resume() {
    running().resume();
  }

  /** Whether the slot holds a live server. */
  public boolean alive() {
    Server current = server;
    return current != null && current.alive();
  }

  /** Returns the status that the server reports, or STOPPED if the slot is empty. */
  public NodeStatus status() {
    Server current = server;
    return current == null
        ? new NodeStatus(NodeStatus.State.STOPPED, "stopped by the lab")
        : current.status();
  }

  public OptionalLong pid() {
    Server current = server;
    return current == null ? OptionalLong.empty() : current.pid();
  }

  /** Kills the server if there is one, without notifying the watcher. */
  public synchronized void discard() {
    Server current = server;
    if (current != null) {
      current.kill();
      server = null;
    }
  }

  /** The server in the slot, which must not be empty. */
  public Server running() {
    Server current = server;
    if (current == null) {
      throw new IllegalStateException(name + " is down");
    }
    return current;
  }

  /** Starts the slot's server. */
  public interface Starter {
    Server start() throws StartException;
  }

  /** Notified when the lab starts, stops or kills the server. */
  public interface Watcher {
    void changed(boolean up);
  }
}
