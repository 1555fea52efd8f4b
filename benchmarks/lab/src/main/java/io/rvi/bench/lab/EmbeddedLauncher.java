package io.rvi.bench.lab;

import io.rvi.bench.os.LabException;
import io.rvi.spi.LogBackend;
import io.rvi.spi.LogNode;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.StartException;
import io.rvi.spi.server.ServerId;
import io.rvi.spi.server.ServerLaunch;
import java.nio.file.Path;
import java.util.OptionalLong;

/** Starts servers inside this JVM. */
final class EmbeddedLauncher implements Launcher {
  @Override
  public Server node(LogBackend backend, NodeSpec spec) throws StartException {
    return new EmbeddedNode(backend.startNode(spec));
  }

  @Override
  public Server zooKeeper(ZooKeeperSpec spec) throws StartException {
    return new EmbeddedService(ZooKeeperHost.start(spec));
  }

  @Override
  public Server external(ServerId id, ServerLaunch launch, Path dataDir) throws StartException {
    throw new StartException(
        StartException.Kind.CONFIGURATION,
        "this backend runs only as separate processes; set topology=processes",
        null);
  }

  /** Does nothing, because this launcher holds no resources of its own. */
  @Override
  public void close() {}

  private static LabException noProcess(String verb) {
    return new LabException(
        "cannot " + verb + " a server that runs in this JVM; use topology processes");
  }

  /** A node in this JVM. */
  private record EmbeddedNode(LogNode node) implements InThisJvm {

    @Override
    public boolean alive() {
      return node.status().state() != NodeStatus.State.STOPPED;
    }

    @Override
    public NodeStatus status() {
      return node.status();
    }

    @Override
    public void stop() {
      node.close();
    }

    @Override
    public void kill() {
      node.halt();
    }
  }

  /** A ZooKeeper server in this JVM. Killing it is the same as stopping it. */
  private record EmbeddedService(ZooKeeperHost zooKeeper) implements InThisJvm {

    @Override
    public boolean alive() {
      return zooKeeper.isRunning();
    }

    @Override
    public NodeStatus status() {
      return new NodeStatus(
          alive() ? NodeStatus.State.RUNNING : NodeStatus.State.STOPPED, "in this JVM");
    }

    @Override
    public void stop() {
      zooKeeper.close();
    }

    @Override
    public void kill() {
      zooKeeper.close();
    }
  }

  /** A server without a process of its own. */
  private interface InThisJvm extends Server {
    @Override
    default void pause() {
      throw noProcess("pause");
    }

    @Override
    default void resume() {}

    @Override
    default OptionalLong pid() {
      return OptionalLong.empty();
    }
  }
}
