package io.rvi.bench.lab.internal.server;

import io.rvi.spi.NodeStatus;
import io.rvi.spi.StartException;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The place of one server in a cluster, which outlives the server: it is filled by {@link #start},
 * emptied by {@link #stop} and {@link #kill}, and filled again.
 */
public final class ServerSlot {
  private final String name;
  private final Starter starter;
  private final Watcher watcher;

  /** The server, or null while it is down. A server that died by itself is still here. */
  private volatile @Nullable Server server;

  /**
   * An empty place.
   *
   * @param name the server's name
   * @param starter starts it
   * @param watcher hears of each change
   */
  public ServerSlot(String name, Starter starter, Watcher watcher) {
    this.name = name;
    this.starter = starter;
    this.watcher = watcher;
  }

  /** The server's name. */
  String name() {
    return name;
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

  /** Shuts the server down in order, and empties the slot. */
  public synchronized void stop() {
    running().stop();
    server = null;
    watcher.changed(false);
  }

  /** Crashes the server, and empties the slot. */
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

  /** Whether a server is here and alive. */
  public boolean alive() {
    Server current = server;
    return current != null && current.alive();
  }

  /** The server's own status, or STOPPED if the slot is empty. */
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

  /** Kills what is here, if anything is. */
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

  /** Hears of a server's start and end by the lab's hand. */
  public interface Watcher {
    void changed(boolean up);
  }
}
