package io.rvi.isr.testkit;

import io.rvi.contract.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.jspecify.annotations.Nullable;

/** One real ZooKeeper server in this JVM, on a loopback port that it keeps when it restarts. */
public final class LocalZooKeeper implements AutoCloseable {
  private static final int CONNECTIONS_MAX = 1_000;
  private static final int SESSION_MS_MAX = 60_000;

  private final Path root;
  private final int tickMs;
  private final int port = FreePorts.next().port();
  private @Nullable ZooKeeperServer server;
  private @Nullable ServerCnxnFactory factory;
  private volatile Consumer<Request> interceptor = request -> {};

  private LocalZooKeeper(Path root, int tickMs) {
    this.root = root;
    this.tickMs = tickMs;
  }

  /**
   * Starts a server with no data. The server grants session timeouts between 2 ticks and one
   * minute.
   */
  public static LocalZooKeeper start(int tickMs) {
    try {
      LocalZooKeeper zooKeeper =
          new LocalZooKeeper(Files.createTempDirectory("rvi-zookeeper-"), tickMs);
      zooKeeper.restart();
      return zooKeeper;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The server's connect string. */
  public String connectString() {
    return "127.0.0.1:" + port;
  }

  /** The server's data directory. */
  public Path directory() {
    return root;
  }

  /** The server's port. */
  public int port() {
    return port;
  }

  /** Stops serving; data and port are kept. */
  public void stop() {
    if (factory != null) {
      factory.shutdown();
      factory = null;
      server = null;
    }
  }

  /** Restarts the server with the same data and port. */
  public void restart() {
    try {
      ZooKeeperServer created =
          new ZooKeeperServer(root.toFile(), root.toFile(), tickMs) {
            @Override
            public void submitRequestNow(Request request) {
              interceptor.accept(request);
              super.submitRequestNow(request);
            }
          };
      created.setMaxSessionTimeout(SESSION_MS_MAX);
      NIOServerCnxnFactory listening = new NIOServerCnxnFactory();
      listening.configure(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECTIONS_MAX);
      listening.startup(created);
      server = created;
      factory = listening;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /**
   * Passes each request to {@code next} where the server decides whether to throttle it. Later
   * requests wait until it returns.
   */
  public void intercept(Consumer<Request> next) {
    interceptor = next;
  }

  /** Advances the transaction id by writing, as another user of the ensemble would. */
  public void write(int transactions) throws IOException, InterruptedException, KeeperException {
    ZooKeeper client = new ZooKeeper(connectString(), SESSION_MS_MAX, event -> {});
    try {
      for (int i = 0; i < transactions; i++) {
        client.setData("/", new byte[0], -1);
      }
    } finally {
      client.close();
    }
  }

  /** Expires a session, as its timeout would. */
  public void expire(long sessionId) {
    if (server == null) {
      throw new IllegalStateException("ZooKeeper is stopped");
    }
    server.closeSession(sessionId);
  }

  /** The session that owns an ephemeral znode; 0 when there is no such znode. */
  public long ownerOf(String path) {
    if (server == null) {
      throw new IllegalStateException("ZooKeeper is stopped");
    }
    DataNode found = server.getZKDatabase().getNode(path);
    return found == null ? 0 : found.stat.getEphemeralOwner();
  }

  /** The number of watches that clients have set. */
  public int watches() {
    return data().getWatchCount();
  }

  /** The number of container znodes, which ZooKeeper deletes once their last child is gone. */
  public int containers() {
    return data().getContainers().size();
  }

  /** The names of a znode's children. */
  public Set<String> childrenOf(String path) {
    DataNode found = data().getNode(path);
    if (found == null) {
      return Set.of();
    }
    synchronized (found) { // getChildren returns a view, which the server changes under this lock.
      return Set.copyOf(found.getChildren());
    }
  }

  /**
   * Applies {@code reader} to a znode's data and stat. Returns null if the znode does not exist.
   */
  public <T> @Nullable T read(String path, BiFunction<byte[], Stat, T> reader) {
    DataNode found = data().getNode(path);
    if (found == null) {
      return null;
    }
    Stat stat = new Stat();
    synchronized (found) { // The server changes the data and the stat together under this lock.
      found.copyStat(stat);
      return reader.apply(found.getData(), stat);
    }
  }

  private DataTree data() {
    if (server == null) {
      throw new IllegalStateException("ZooKeeper is stopped");
    }
    return server.getZKDatabase().getDataTree();
  }

  @Override
  public void close() {
    stop();
    try {
      Backup.deleteTree(root);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
