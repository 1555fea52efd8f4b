package io.rvi.bench.lab;

import io.rvi.bench.host.SimulatedDisk;
import io.rvi.spi.LogBackend;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.StartException;
import io.rvi.spi.server.ServerId;
import io.rvi.spi.server.ServerLaunch;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Starts servers. This is the only part that differs between topologies. */
interface Launcher extends AutoCloseable {
  /** Returns the launcher for a cluster's topology. */
  static Launcher of(
      ClusterSpec spec,
      Path directory,
      @Nullable Path classArchive,
      Placement placement,
      ClusterNetwork wires) {
    return switch (spec.topology()) {
      case EMBEDDED -> new EmbeddedLauncher();
      case SHARED, PROCESSES ->
          new ProcessLauncher(
              directory, spec.jvm(), classArchive, disk(spec, placement), wires::entering);
      case HOSTS, KUBERNETES -> new RemoteLauncher(placement, spec.jvm());
    };
  }

  /** Only a volume can fail or lose power, and what survives that depends on the real syncs. */
  private static SimulatedDisk disk(ClusterSpec spec, Placement placement) {
    SimulatedDisk disk = placement.testbed().disk();
    return spec.volumes() == Volumes.LOOP_MOUNTS ? disk.withRealSyncs() : disk;
  }

  /**
   * Starts a node and returns when it is ready.
   *
   * @throws StartException if the node cannot start, in which case nothing is left running
   */
  Server node(LogBackend backend, NodeSpec spec) throws StartException;

  /**
   * Starts a ZooKeeper server and returns when its port is open. A member of an ensemble may not
   * have joined a quorum by then.
   *
   * @throws StartException if the server cannot start, in which case nothing is left running
   */
  Server zooKeeper(ZooKeeperSpec spec) throws StartException;

  /**
   * Starts a process of an external program and returns when its port is open.
   *
   * @throws StartException if the process cannot start, in which case nothing is left running
   */
  Server external(ServerId id, ServerLaunch launch, Path dataDir) throws StartException;

  /** Kills all running and starting servers, and refuses further starts. */
  @Override
  void close();
}
