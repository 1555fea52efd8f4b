package io.rvi.raft.node;

import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a server in a way that resembles a crash: the port closes before the groups, so nothing
 * more is acknowledged.
 *
 * <p>When Ratis closes its port, it waits up to 3 s per peer for the streams to that peer to end. A
 * stream ends only when its group closes. The port is therefore closed on a separate thread, which
 * is interrupted once the groups are closed.
 */
final class AbruptStop {
  private static final Logger LOG = LoggerFactory.getLogger(AbruptStop.class);
  private static final Duration WAIT_MAX = Duration.ofSeconds(5);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(1);

  private AbruptStop() {}

  /** Closes the port at {@code listen}, then runs {@code closeServer} to close everything else. */
  static void run(RaftServer server, Endpoint listen, Runnable closeServer) {
    Thread portCloser = new Thread(() -> closePort(server), "raft-" + server.getId() + "-cut-off");
    portCloser.setDaemon(true);
    portCloser.start();
    awaitRefusal(listen);
    closeServer.run();
    portCloser.interrupt();
    try {
      portCloser.join(WAIT_MAX.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void closePort(RaftServer server) {
    try {
      server.getServerRpc().close();
    } catch (IOException e) {
      LOG.warn("{}: closing its port: {}", server.getId(), e.toString());
    }
  }

  private static void awaitRefusal(Endpoint listen) {
    long startNanos = System.nanoTime();
    while (admits(listen) && System.nanoTime() - startNanos < WAIT_MAX.toNanos()) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  private static boolean admits(Endpoint listen) {
    try (Socket probe = new Socket()) {
      probe.connect(
          new InetSocketAddress(listen.host(), listen.port()),
          Math.toIntExact(WAIT_MAX.toMillis()));
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
