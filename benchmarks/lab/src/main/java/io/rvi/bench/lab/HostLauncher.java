package io.rvi.bench.lab;

import io.rvi.bench.host.Remote;
import io.rvi.spi.StartException;
import io.rvi.spi.server.ServerId;
import io.rvi.spi.server.ServerLaunch;
import java.nio.file.Path;

/**
 * The remote interface to a {@code ProcessLauncher} on another host. All of its arguments can be
 * sent over the connection to that host.
 */
public interface HostLauncher extends Remote, AutoCloseable {
  Server startNode(NodeFile spec) throws StartException;

  Server startZooKeeper(ZooKeeperFile spec) throws StartException;

  /** Starts a third-party server. All paths refer to the remote host. */
  Server external(ServerId id, ServerLaunch launch, Path dataDir) throws StartException;

  @Override
  void close();
}
