package io.rvi.bench.lab;

import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.util.Properties;
import org.apache.zookeeper.server.embedded.ExitHandler;
import org.apache.zookeeper.server.embedded.ZooKeeperServerEmbedded;

/** Runs a ZooKeeper server in this JVM, either standalone or as a member of an ensemble. */
final class ZooKeeperHost implements AutoCloseable {
  /** The maximum session timeout in ticks. It is high so that tests can use long pauses. */
  private static final int SESSION_TICKS_MAX = 10_000;

  /**
   * The time that an ensemble member may take to join and load the leader's state. It does not
   * depend on the tick length.
   */
  private static final int INIT_LIMIT_MS = 20_000;

  private final ZooKeeperServerEmbedded server;
  private final Endpoint client;
  private volatile boolean running = true;

  private ZooKeeperHost(ZooKeeperServerEmbedded server, Endpoint client) {
    this.server = server;
    this.client = client;
  }

  /** Starts a server, whose directory must exist, and returns when its port is open. */
  public static ZooKeeperHost start(ZooKeeperSpec spec) throws StartException {
    requireFree(spec.client());
    try {
      Files.createDirectories(spec.dataDir().resolve("data"));
      Files.writeString(spec.dataDir().resolve("data").resolve("myid"), spec.id() + "\n");
      ZooKeeperServerEmbedded server =
          ZooKeeperServerEmbedded.builder()
              .baseDir(spec.dataDir())
              .configuration(properties(spec))
              .exitHandler(ExitHandler.LOG_ONLY)
              .build();
      return started(new ZooKeeperHost(server, spec.client()));
    } catch (Exception e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new StartException(
          StartException.Kind.SERVICE,
          "ZooKeeper server "
              + spec.name()
              + " at "
              + spec.client()
              + " with data in "
              + spec.dataDir()
              + " did not start ("
              + e
              + "); free its ports and directory",
          e);
    }
  }

  private static ZooKeeperHost started(ZooKeeperHost host) throws Exception {
    try {
      host.server.start(Timeouts.READY_WAIT.toMillis());
      return host;
    } catch (Exception e) {
      host.close();
      throw e;
    }
  }

  /** Checks the port first, because ZooKeeper would report a bind failure only in its log. */
  private static void requireFree(Endpoint endpoint) throws StartException {
    // The probe binds without listening, for the reason given in PortPool.isFree.
    try (Socket probe = new Socket()) {
      probe.setReuseAddress(true);
      probe.bind(new InetSocketAddress(endpoint.host(), endpoint.port()));
    } catch (IOException e) {
      throw new StartException(
          StartException.Kind.MACHINE,
          "port " + endpoint + " for ZooKeeper is in use (" + e.getMessage() + "); choose another",
          e);
    }
  }

  private static Properties properties(ZooKeeperSpec spec) {
    Properties properties = new Properties();
    int tickMs = spec.tickMs();
    properties.setProperty("clientPort", Integer.toString(spec.client().port()));
    properties.setProperty("clientPortAddress", spec.client().host());
    properties.setProperty("tickTime", Integer.toString(tickMs));
    properties.setProperty("minSessionTimeout", Integer.toString(tickMs));
    properties.setProperty("maxSessionTimeout", Integer.toString(tickMs * SESSION_TICKS_MAX));
    int initLimit = Math.max(Math.max(5, spec.syncLimit()), INIT_LIMIT_MS / tickMs);
    properties.setProperty("initLimit", Integer.toString(initLimit));
    properties.setProperty("syncLimit", Integer.toString(spec.syncLimit()));
    // On loopback all connections come from one address, so disable the limit per address.
    properties.setProperty("maxClientCnxns", "0");
    properties.setProperty("admin.enableServer", "false");
    for (int i = 0; i < spec.members().size(); i++) {
      ZooKeeperSpec.Member member = spec.members().get(i);
      properties.setProperty(
          "server." + (i + 1),
          member.quorum().host() + ":" + member.quorum().port() + ":" + member.election().port());
    }
    return properties;
  }

  /** Whether the server has not been closed yet. */
  public boolean isRunning() {
    return running;
  }

  /** Returns the client address. */
  public Endpoint client() {
    return client;
  }

  /** Stops the server, and releases its port, threads and files. */
  @Override
  public void close() {
    running = false;
    server.close();
    awaitMainThread();
  }

  /**
   * Waits for ZooKeeper's main thread, which closes the transaction log. This uses reflection
   * because there is no public way to wait for it.
   */
  private void awaitMainThread() {
    try {
      Field field = server.getClass().getDeclaredField("thread");
      field.setAccessible(true);
      if (field.get(server) instanceof Thread main) {
        main.join(Timeouts.STOP_WAIT.toMillis());
        if (main.isAlive()) {
          System.getLogger(ZooKeeperHost.class.getName())
              .log(
                  System.Logger.Level.WARNING,
                  "ZooKeeper at {0} is still closing its files",
                  client);
        }
      }
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this ZooKeeper version has no main thread to wait for", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
