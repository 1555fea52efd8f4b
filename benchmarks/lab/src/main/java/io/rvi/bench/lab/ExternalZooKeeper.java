package io.rvi.bench.lab;

import io.rvi.bench.os.LabException;
import io.rvi.spi.StartException;
import java.time.Duration;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;

/** An ensemble that the user runs, given as {@code host:port[,host:port][/chroot]}. */
public final class ExternalZooKeeper {
  private static final long CHECK_WAIT_MS = 5_000;

  private final String servers;

  /** The path under which all clusters keep their znodes. It includes the chroot. */
  private final String base;

  /** Splits the connect string without connecting. */
  public ExternalZooKeeper(String connect) {
    String[] parts = connect.split("/", 2);
    String chroot = parts.length == 1 || parts[1].isEmpty() ? "" : "/" + parts[1];
    this.servers = parts[0];
    this.base = chroot + ZooKeeperEnsemble.BASE;
  }

  /**
   * Checks that the ensemble is usable, by opening a session and creating an ephemeral znode where
   * a run would first write.
   *
   * @param sessionTimeout the session timeout that the nodes will request, if it is known
   * @throws StartException if the session or the znode cannot be created, the server is too old, or
   *     the ensemble grants a different timeout
   */
  public void check(Optional<Duration> sessionTimeout) throws StartException {
    // A short session could expire while this JVM loads the client, so use a long one first.
    try (ZooKeeperProbe probe =
        ZooKeeperProbe.connect(servers, ZooKeeperProbe.SESSION_MS, CHECK_WAIT_MS)) {
      if (!probe.hasRecursiveWatches(base)) {
        throw new StartException(
            StartException.Kind.SERVICE,
            servers + " has no recursive watches, which nodes need; upgrade it to 3.6.0 or later",
            null);
      }
      String path = base;
      while (!path.isEmpty() && !probe.exists(path)) {
        path = parent(path);
      }
      probe.create(path + "/rvi-check-", CreateMode.EPHEMERAL_SEQUENTIAL);
    } catch (LabException e) {
      throw notWritable(e);
    }
    if (sessionTimeout.isPresent()) {
      requireGranted(Math.toIntExact(sessionTimeout.get().toMillis()));
    }
  }

  private void requireGranted(int askedMs) throws StartException {
    try (ZooKeeperProbe probe = ZooKeeperProbe.connect(servers, askedMs, CHECK_WAIT_MS)) {
      int grantedMs = probe.grantedSessionMs();
      if (grantedMs != askedMs) {
        String remedy =
            grantedMs > askedMs
                ? "lower its tickTime or minSessionTimeout, or raise"
                : "raise its maxSessionTimeout, or lower";
        throw new StartException(
            StartException.Kind.SERVICE,
            servers
                + " grants a session timeout of "
                + grantedMs
                + "ms, but nodes need "
                + askedMs
                + "ms; "
                + remedy
                + " failureDetection or zookeeper.session.timeout",
            null);
      }
    }
  }

  /**
   * Creates any missing part of the base path, including the chroot. The path is never deleted,
   * because other runs may share it.
   */
  void prepare() throws StartException {
    try (ZooKeeperProbe probe = ZooKeeperProbe.connect(servers)) {
      createWithParents(probe, base);
    } catch (LabException e) {
      throw notWritable(e);
    }
  }

  private static void createWithParents(ZooKeeperProbe probe, String path) {
    if (!path.isEmpty() && !probe.exists(path)) {
      createWithParents(probe, parent(path));
      probe.create(path, CreateMode.PERSISTENT);
    }
  }

  private static String parent(String path) {
    return path.substring(0, path.lastIndexOf('/'));
  }

  private StartException notWritable(LabException e) {
    String remedy =
        e.getCause() instanceof KeeperException.NoAuthException
            ? "rvi does not authenticate, so use a chroot whose ACL allows world:anyone"
            : "check the ensemble";
    return new StartException(
        StartException.Kind.SERVICE,
        "cannot create znodes under " + base + " (" + e.getMessage() + "); " + remedy,
        e);
  }
}
