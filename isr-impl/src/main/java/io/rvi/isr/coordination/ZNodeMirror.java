package io.rvi.isr.coordination;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the cluster's znodes. It can be stale, so it never decides anything by itself.
 *
 * <p>A recursive watch is set before a connection's first read, and each event triggers a read of
 * its path. After a reconnect, a scan reads every znode again, and responses from the earlier
 * connection are dropped. At most one read per path is in flight: events that arrive during that
 * read are merged into one further read.
 *
 * <p>A request that fails counts as in flight until its repetition is answered. An incomplete scan
 * therefore never ends, and cannot treat the znodes that it missed as deleted.
 */
final class ZNodeMirror {
  private final String root;
  private final LoopExecutor loopExecutor;
  private final Retries retries;
  private final Listener listener;
  private final NavigableMap<String, ZNode> nodes = new TreeMap<>();

  /** The paths being read. The value is true if a later event may have outdated the response. */
  private final Map<String, Boolean> reading = new HashMap<>();

  /** The paths that the current scan has found, or null if no scan is in progress. */
  private @Nullable Set<String> found;

  /** One instance, so that the client keeps one watcher however often the watch is set. */
  private final Watcher watcher = this::event;

  private final List<Waiting> atRest = new ArrayList<>();
  private int requests;
  private int generation;

  /** The session to read from, or null until its server has caught up and the watch is set. */
  private @Nullable Session session;

  /**
   * A task that waits until no read is in flight.
   *
   * @param cutOff the task to run instead if a request fails or the connection breaks first, or
   *     null if the task outlasts failed requests
   */
  private record Waiting(Runnable work, @Nullable Runnable cutOff) {}

  /** Receives the changes that the mirror observes, on the event loop. */
  interface Listener {
    /**
     * Reports a change to a znode. {@code before} is null if the znode was created, and {@code
     * after} is null if it was deleted.
     */
    void changed(String path, @Nullable ZNode before, @Nullable ZNode after);

    /** Reports that everything that existed when the connection was established has been read. */
    void synced();
  }

  ZNodeMirror(String root, LoopExecutor loopExecutor, Retries retries, Listener listener) {
    this.root = root;
    this.loopExecutor = loopExecutor;
    this.retries = retries;
    this.listener = listener;
  }

  /** The znode at a path as it was last read, or null if there was none. */
  @Nullable ZNode get(String path) {
    return nodes.get(path);
  }

  /** The znodes whose paths start with a prefix, sorted by path. */
  List<ZNode> under(String prefix) {
    return List.copyOf(nodes.subMap(prefix, true, prefix + Character.MAX_VALUE, false).values());
  }

  /** Reads all znodes again in this session. The root must exist. */
  void connected(Session connected) {
    generation++;
    session = null;
    reading.clear();
    requests = 1; // The read of the root, with the requests that precede it.
    found = new HashSet<>();
    sync(connected);
  }

  /** Lets a lagging server catch up, so that no read returns less than an earlier one did. */
  private void sync(Session by) {
    int asked = generation;
    by.handle()
        .sync(
            root,
            (code, at, context) ->
                respond(asked, root, Code.get(code), () -> watch(by), () -> sync(by)),
            null);
  }

  /**
   * Sets the watch, even after a reconnect. The client restores the watch by itself, but does not
   * notice if the server refuses that request.
   */
  private void watch(Session by) {
    int asked = generation;
    by.handle()
        .addWatch(
            root,
            watcher,
            AddWatchMode.PERSISTENT_RECURSIVE,
            (code, at, context) ->
                respond(asked, root, Code.get(code), () -> scan(by), () -> watch(by)),
            null);
  }

  private void scan(Session by) {
    session = by;
    requests--;
    read(root);
  }

  /** Forgets the connection and drops any responses that still arrive. */
  void disconnected() {
    generation++;
    session = null;
    cutOff();
    atRest.clear();
  }

  /** Turns away the callers of {@link #whenInStep}, which would otherwise pile up. */
  private void cutOff() {
    List<Runnable> due = atRest.stream().map(Waiting::cutOff).filter(Objects::nonNull).toList();
    atRest.removeIf(waiting -> waiting.cutOff() != null);
    due.forEach(Runnable::run);
  }

  /** Reads a path again, as if a watch event had been received for it. */
  void reread(String path) {
    if (session != null) {
      read(path);
    }
  }

  /**
   * Runs a task once all reads requested so far, and those that they trigger, have completed. The
   * task is dropped if the connection breaks first.
   */
  void whenAtRest(Runnable work) {
    whenAtRest(work, null);
  }

  private void whenAtRest(Runnable work, @Nullable Runnable cutOff) {
    if (requests == 0) {
      work.run();
    } else {
      atRest.add(new Waiting(work, cutOff));
    }
  }

  /**
   * Runs a task once every change that ZooKeeper's leader knew of at this call has been read.
   *
   * @param cutOff the task to run instead if there is no connection, or a request fails in the
   *     meantime
   */
  void whenInStep(Runnable inStep, Runnable cutOff) {
    Session by = session;
    if (by == null) {
      cutOff.run();
      return;
    }
    by.handle()
        .sync(
            root,
            (code, path, context) ->
                loopExecutor.run(
                    () -> {
                      if (Code.get(code) != Code.OK) {
                        retries.failed(Code.get(code), root);
                        cutOff.run();
                      } else if (session != null) {
                        whenAtRest(inStep, cutOff);
                      } else {
                        cutOff.run();
                      }
                    }),
            null);
  }

  /** Passes a response to the loop, which ignores it unless its connection is the current one. */
  private void respond(int asked, String path, Code code, Runnable answered, Runnable again) {
    Runnable failed =
        () -> {
          retries.failed(code, path, ifCurrent(asked, again));
          cutOff();
        };
    loopExecutor.run(ifCurrent(asked, code == Code.OK || code == Code.NONODE ? answered : failed));
  }

  private Runnable ifCurrent(int asked, Runnable work) {
    return () -> {
      if (asked == generation) {
        work.run();
      }
    };
  }

  private void event(WatchedEvent event) {
    if (event.getType() != Watcher.Event.EventType.None && event.getPath() != null) {
      loopExecutor.run(() -> reread(event.getPath()));
    }
  }

  private void read(String path) {
    Session by = session;
    if (by == null) {
      return;
    }
    if (reading.containsKey(path)) {
      reading.put(path, true);
      return;
    }
    reading.put(path, false);
    requests++;
    getData(by, path);
  }

  private void getData(Session by, String path) {
    int asked = generation;
    by.handle()
        .getData(
            path,
            false,
            (code, at, context, data, stat) ->
                respond(
                    asked,
                    path,
                    Code.get(code),
                    () -> answered(by, path, data, stat),
                    () -> getData(by, path)),
            null);
  }

  private void answered(Session by, String path, byte @Nullable [] data, @Nullable Stat stat) {
    requests--;
    boolean again = Boolean.TRUE.equals(reading.remove(path));
    if (stat != null) {
      store(ZNode.of(path, data, stat));
      if (found != null && found.add(path) && stat.getNumChildren() > 0) {
        requests++;
        getChildren(by, path);
      }
    } else {
      remove(path);
    }
    if (again) {
      read(path);
    }
    rest();
  }

  private void getChildren(Session by, String path) {
    int asked = generation;
    by.handle()
        .getChildren(
            path,
            false,
            (int code, String at, Object context, List<String> children) ->
                respond(
                    asked,
                    path,
                    Code.get(code),
                    () -> listed(path, children),
                    () -> getChildren(by, path)),
            null);
  }

  private void listed(String path, @Nullable List<String> children) {
    requests--;
    if (children != null) {
      children.forEach(child -> read(path + "/" + child));
    }
    rest();
  }

  /**
   * Caches a znode and reports it if it has changed. A session receives its responses in order, so
   * the new value is never older than the cached one.
   */
  private void store(ZNode node) {
    ZNode before = nodes.put(node.path(), node);
    if (before == null || before.mzxid() != node.mzxid() || before.czxid() != node.czxid()) {
      listener.changed(node.path(), before, node);
    }
  }

  private void remove(String path) {
    if (found != null) {
      found.remove(path);
    }
    ZNode before = nodes.remove(path);
    if (before != null) {
      listener.changed(path, before, null);
    }
  }

  private void rest() {
    if (requests > 0) {
      return;
    }
    Set<String> scanned = found;
    if (scanned != null) {
      found = null;
      List.copyOf(nodes.keySet()).stream()
          .filter(path -> !scanned.contains(path))
          .forEach(this::remove);
      listener.synced();
    }
    List<Waiting> due = List.copyOf(atRest);
    atRest.clear();
    due.forEach(waiting -> waiting.work().run());
  }
}
