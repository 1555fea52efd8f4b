package io.rvi.bench.lab;

import io.rvi.bench.os.LabException;
import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.StaticHostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.X509Exception;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

/** A short-lived client for inspecting a ZooKeeper ensemble. */
final class ZooKeeperProbe implements AutoCloseable {
  /**
   * An ACL that allows everything. It avoids {@code List.of}, which throws when ZooKeeper asks
   * whether the list contains null.
   */
  private static final List<ACL> OPEN =
      Collections.singletonList(new ACL(ZooDefs.Perms.ALL, new Id("world", "anyone")));

  static final int SESSION_MS = 10_000;
  private static final int CLOSE_WAIT_MS = 2_000;

  /** How long to wait for a session. An ensemble grants a session only if it has a quorum. */
  private static final long CONNECT_WAIT_MS = 30_000;

  private final String connect;
  private final ZooKeeper zooKeeper;

  private ZooKeeperProbe(String connect, ZooKeeper zooKeeper) {
    this.connect = connect;
    this.zooKeeper = zooKeeper;
  }

  /**
   * Connects, and returns when the ensemble has granted a session.
   *
   * @throws StartException if that takes more than 30 s
   */
  static ZooKeeperProbe connect(String connect) throws StartException {
    return connect(connect, SESSION_MS, CONNECT_WAIT_MS);
  }

  static ZooKeeperProbe connect(String connect, int sessionMs, long waitMs) throws StartException {
    CountDownLatch connected = new CountDownLatch(1);
    ZooKeeperProbe probe = new ZooKeeperProbe(connect, open(connect, sessionMs, connected));
    boolean serves = false;
    try {
      serves = connected.await(waitMs, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (!serves) {
      probe.close();
      throw new StartException(
          StartException.Kind.SERVICE,
          "no ZooKeeper serves at "
              + connect
              + " (waited "
              + waitMs / 1_000
              + " s); start it, or correct the connect string",
          null);
    }
    return probe;
  }

  /** Whether a server reports that it leads its ensemble; false if it does not answer. */
  static boolean leads(Endpoint server) {
    try {
      return FourLetterWordMain.send4LetterWord(server.host(), server.port(), "srvr")
          .contains("Mode: leader");
    } catch (IOException | X509Exception.SSLContextException silent) {
      return false;
    }
  }

  private static ZooKeeper open(String connect, int sessionMs, CountDownLatch connected)
      throws StartException {
    try {
      return new ZooKeeper(
          connect,
          sessionMs,
          event -> {
            if (event.getState() == Watcher.Event.KeeperState.SyncConnected) {
              connected.countDown();
            }
          },
          false,
          new PatientHosts(connect, sessionMs),
          new ZKClientConfig());
    } catch (IOException | IllegalArgumentException e) {
      throw new StartException(
          StartException.Kind.CONFIGURATION,
          "ZooKeeper connect string \"" + connect + "\" cannot be used: " + e.getMessage(),
          e);
    }
  }

  /** The children of a znode; none when it does not exist. */
  List<String> children(String path) {
    return ask(path, () -> zooKeeper.getChildren(path, false)).orElse(List.of());
  }

  /** A znode's content as text; empty when it does not exist. */
  Optional<String> text(String path) {
    return ask(
        path, () -> new String(zooKeeper.getData(path, false, null), StandardCharsets.UTF_8));
  }

  /** The session that owns an ephemeral znode; empty when it does not exist. */
  OptionalLong owner(String path) {
    Optional<Stat> stat =
        ask(
            path,
            () -> {
              Stat read = new Stat();
              zooKeeper.getData(path, false, read);
              return read;
            });
    return stat.isPresent()
        ? OptionalLong.of(stat.get().getEphemeralOwner())
        : OptionalLong.empty();
  }

  /** Deletes a znode and its descendants. */
  void deleteTree(String path) {
    ask(path, () -> ZKUtil.deleteRecursive(zooKeeper, path, 1));
  }

  int grantedSessionMs() {
    return zooKeeper.getSessionTimeout();
  }

  boolean exists(String path) {
    return ask(path, () -> zooKeeper.exists(path, false) != null).orElse(false);
  }

  /**
   * Whether the server has the recursive watches of ZooKeeper 3.6.0. One that lacks them also
   * closes the connection.
   */
  boolean hasRecursiveWatches(String path) {
    return ask(
            path,
            () -> {
              try {
                zooKeeper.addWatch(path, AddWatchMode.PERSISTENT_RECURSIVE);
                return true;
              } catch (KeeperException.UnimplementedException e) {
                return false;
              }
            })
        .orElse(true);
  }

  /** Creates an empty znode, unless it exists. */
  void create(String path, CreateMode mode) {
    ask(
        path,
        () -> {
          try {
            return zooKeeper.create(path, new byte[0], OPEN, mode);
          } catch (KeeperException.NodeExistsException e) {
            return path;
          }
        });
  }

  private <T> Optional<T> ask(String path, Question<T> question) {
    try {
      return Optional.of(question.ask());
    } catch (KeeperException.NoNodeException none) {
      return Optional.empty();
    } catch (KeeperException e) {
      throw new LabException("ZooKeeper at " + connect + ", " + path + ": " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted while asking ZooKeeper for " + path, e);
    }
  }

  @Override
  public void close() {
    try {
      zooKeeper.close(CLOSE_WAIT_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Gives an attempt to create a session as long as an ISR node does. The client allows the session
   * timeout divided by {@link #size}, which can be too short for a quorum write between regions.
   */
  private record PatientHosts(HostProvider servers, int attemptsMax) implements HostProvider {
    private static final int NEW_SESSION_MS = 1_000;

    PatientHosts(String connect, int sessionMs) {
      this(
          new StaticHostProvider(new ConnectStringParser(connect).getServerAddresses()),
          Math.max(1, sessionMs / NEW_SESSION_MS));
    }

    @Override
    public int size() {
      return Math.min(attemptsMax, servers.size());
    }

    @Override
    public InetSocketAddress next(long spinDelay) {
      return servers.next(spinDelay);
    }

    @Override
    public void onConnected() {
      servers.onConnected();
    }

    @Override
    public boolean updateServerList(
        Collection<InetSocketAddress> addresses, InetSocketAddress current) {
      return servers.updateServerList(addresses, current);
    }
  }

  /** A request to ZooKeeper. */
  private interface Question<T> {
    T ask() throws KeeperException, InterruptedException;
  }
}
