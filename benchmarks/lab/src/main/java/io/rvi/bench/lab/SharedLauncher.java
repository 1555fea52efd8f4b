package io.rvi.bench.lab;

import io.rvi.bench.os.LabException;
import io.rvi.spi.LogBackend;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.StartException;
import io.rvi.spi.server.Program;
import io.rvi.spi.server.ServerId;
import io.rvi.spi.server.ServerLaunch;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/** Starts every node in one {@link SharedJvm}. Services still get their own processes. */
record SharedLauncher(SharedJvm jvm, ProcessLauncher own) implements Launcher {
  @Override
  public Server node(LogBackend backend, NodeSpec spec) throws StartException {
    NodeFile file = NodeFile.of(backend, spec);
    return new Node(
        jvm.start(
            () -> own.startNode(SharedJvm.NAME, file),
            spec.id().toString(),
            ServerJson.MAPPER.writeValueAsString(file)));
  }

  @Override
  public Server zooKeeper(ZooKeeperSpec spec) throws StartException {
    return own.zooKeeper(spec);
  }

  @Override
  public Server external(ServerId id, ServerLaunch launch, Path dataDir) throws StartException {
    if (id.role() != ServerId.Role.NODE) {
      return own.external(id, launch, dataDir);
    }
    if (!(launch.server() instanceof Program.Jvm program)) {
      throw new StartException(
          StartException.Kind.CONFIGURATION,
          id + " is no JVM, and so cannot share one; use topology processes",
          null);
    }
    own.prepare(id, launch, dataDir);
    ProcessServer process =
        jvm.start(
            () -> own.startExternal(SharedJvm.NAME, id, launch),
            id.toString(),
            JvmProbe.encode(program.arguments()));
    process.awaitOpen(launch.ready());
    return new Node(new ExternalServer(process, true));
  }

  /** Ends the shared JVM too, whichever cluster started it. */
  @Override
  public void close() {
    try (own) {
      jvm.kill();
    }
  }

  /** Any node in the JVM. It counts as running only while they all are. */
  private record Node(Server jvm) implements Server {
    @Override
    public boolean alive() {
      return jvm.alive();
    }

    @Override
    public NodeStatus status() {
      return jvm.status();
    }

    @Override
    public void stop() {
      throw shared("stop");
    }

    @Override
    public void kill() {
      // A cluster that is closed discards its nodes after their JVM has ended.
      if (jvm.alive()) {
        throw shared("kill");
      }
    }

    @Override
    public void pause() {
      throw shared("pause");
    }

    @Override
    public void resume() {}

    @Override
    public OptionalLong pid() {
      return jvm.pid();
    }

    @Override
    public Optional<String> askJvm(String request) {
      return jvm.askJvm(request);
    }

    private static LabException shared(String verb) {
      return new LabException(
          "cannot " + verb + " a node that shares its JVM; use topology processes");
    }
  }
}
