package io.rvi.bench.lab;

import io.rvi.spi.LogBackend;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.StartException;
import io.rvi.spi.server.ServerId;
import io.rvi.spi.server.ServerLaunch;
import java.nio.file.Path;

/**
 * Starts each node inside a JVM of another cluster, namely the JVM that runs the node with the same
 * id. Services still get their own processes. The two nodes share one {@link Server}, so stopping,
 * killing or pausing either node affects both.
 */
record GuestLauncher(Cluster host, Launcher own) implements Launcher {
  @Override
  public Server node(LogBackend backend, NodeSpec spec) throws StartException {
    Server server = host.slot(spec.id()).running();
    String json = ServerJson.MAPPER.writeValueAsString(NodeFile.of(backend, spec));
    addNode(server, spec.id().toString(), json);
    return server;
  }

  static void addNode(Server jvm, String node, String description) throws StartException {
    String failure = jvm.askJvm(ServerLine.ADD_NODE + " " + description).orElseThrow();
    if (!failure.isEmpty()) {
      throw new StartException(StartException.Kind.MACHINE, node + ": " + failure, null);
    }
  }

  @Override
  public Server zooKeeper(ZooKeeperSpec spec) throws StartException {
    return own.zooKeeper(spec);
  }

  @Override
  public Server external(ServerId id, ServerLaunch launch, Path dataDir) throws StartException {
    return own.external(id, launch, dataDir);
  }

  @Override
  public void close() {
    own.close();
  }
}
