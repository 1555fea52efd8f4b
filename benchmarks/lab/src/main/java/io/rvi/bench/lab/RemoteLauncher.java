package io.rvi.bench.lab;

import io.rvi.bench.host.Party;
import io.rvi.bench.remote.RemoteHost;
import io.rvi.spi.LogBackend;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.StartException;
import io.rvi.spi.server.Program;
import io.rvi.spi.server.ServerId;
import io.rvi.spi.server.ServerLaunch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Starts each server through the agent of its host. */
final class RemoteLauncher implements Launcher {
  private final List<RemoteHost> hosts;
  private final Placement placement;
  private final List<HostLauncher> launchers = new ArrayList<>();

  RemoteLauncher(Placement placement, JvmSpec jvm) {
    this.placement = placement;
    this.hosts = placement.testbed().fleet().hosts();
    for (int i = 0; i < hosts.size(); i++) {
      Path directory = placement.places().get(i).directory();
      launchers.add(hosts.get(i).root(HostLaunchers.class).open(directory, jvm));
    }
  }

  @Override
  public Server node(LogBackend backend, NodeSpec spec) throws StartException {
    return launchers
        .get(placement.index(Party.node(spec.id())))
        .startNode(NodeFile.of(backend, spec));
  }

  @Override
  public Server zooKeeper(ZooKeeperSpec spec) throws StartException {
    return launchers
        .get(placement.index(Party.zooKeeper(spec.id())))
        .startZooKeeper(ZooKeeperFile.of(spec));
  }

  @Override
  public Server external(ServerId id, ServerLaunch launch, Path dataDir) throws StartException {
    int index = placement.index(ExternalServers.party(id));
    RemoteHost host = hosts.get(index);
    Optional<Program> format =
        launch.format().isPresent()
            ? Optional.of(copy(launch.format().get(), host))
            : Optional.empty();
    return launchers
        .get(index)
        .external(
            id,
            new ServerLaunch(launch.files(), format, copy(launch.server(), host), launch.ready()),
            dataDir);
  }

  /** Copies a program to the host's cache, and returns the program with its remote paths. */
  private static Program copy(Program program, RemoteHost host) throws StartException {
    try {
      if (program instanceof Program.Native other) {
        return new Program.Native(host.copy(List.of(other.executable())).get(0), other.arguments());
      }
      Program.Jvm jvm = (Program.Jvm) program;
      return new Program.Jvm(
          host.copy(jvm.classPath()), jvm.properties(), jvm.mainClass(), jvm.arguments());
    } catch (IOException e) {
      // Log the cause instead of including it in the exception's message. The cause names the host
      // and its paths, and the message is stored in the result bundle.
      System.getLogger(RemoteLauncher.class.getName())
          .log(
              System.Logger.Level.WARNING,
              "host " + host.spec().destination() + ": " + e.getMessage());
      throw new StartException(
          StartException.Kind.MACHINE,
          "cannot copy the server's files to " + host.name() + "; check its space and its login",
          e);
    }
  }

  /**
   * Closes the launcher on every host. This throws if the connection to any host was lost, so that
   * the trial fails.
   */
  @Override
  public void close() {
    Cleanup closing = new Cleanup();
    launchers.forEach(launcher -> closing.attempt(launcher::close));
    closing.finish("servers");
  }
}
