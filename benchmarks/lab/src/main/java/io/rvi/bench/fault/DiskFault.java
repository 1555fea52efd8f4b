package io.rvi.bench.fault;

import io.rvi.api.Flush;
import io.rvi.api.NodeId;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.LoopVolume;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.Volumes;
import io.rvi.bench.os.LabException;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.Setting;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Injects a fault into the volumes that hold the nodes' data. */
record DiskFault(Kind kind, FaultTarget aim) implements Fault {
  /** The kinds of disk fault. */
  enum Kind {
    /** Flushes the file system and then blocks writes and syncs. The network keeps working. */
    STALL,
    /** Writes and syncs fail with an I/O error. */
    ERROR,
    /** There is no space left. */
    FULL,
    /** The process dies and bytes that were not synced are gone. */
    POWER_LOSS
  }

  private static final String PROBE = "disk-probe";
  private static final Duration RECOVERY_MAX = Duration.ofSeconds(10);

  private static final String POWER_LOSS_NAME = "power-loss";

  @Override
  public String name() {
    return kind == Kind.POWER_LOSS
        ? POWER_LOSS_NAME
        : "disk-" + kind.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public Optional<String> unavailable(ClusterSpec spec) {
    return spec.volumes() == Volumes.LOOP_MOUNTS
        ? Optional.empty()
        : Optional.of("data directories are not on loop mounts; start the cluster with them");
  }

  @Override
  public Injected inject(FaultContext scene) {
    List<NodeId> nodes = aim.resolve(scene);
    if (kind == Kind.POWER_LOSS) {
      return powerLossOf(scene.cluster(), nodes);
    }
    Map<NodeId, LoopVolume> disks = disks(scene.cluster(), nodes);
    disks.values().forEach(this::hurt);
    return new HurtDisks(name() + " " + disks.keySet(), kind, scene.cluster(), disks);
  }

  private void hurt(LoopVolume disk) {
    switch (kind) {
      case STALL -> disk.freeze();
      case ERROR -> disk.fail();
      case FULL -> disk.fill();
      case POWER_LOSS -> throw new IllegalStateException("a power loss takes the node too");
    }
  }

  private static Map<NodeId, LoopVolume> disks(Cluster cluster, List<NodeId> nodes) {
    Map<NodeId, LoopVolume> disks = new LinkedHashMap<>();
    for (NodeId node : nodes) {
      disks.put(
          node,
          cluster
              .volume(node)
              .orElseThrow(() -> new LabException(node + " has no volume of its own")));
    }
    return disks;
  }

  /** Cuts the power of the given nodes, which must be running on loop volumes. */
  static Injected powerLossOf(Cluster cluster, List<NodeId> nodes) {
    Map<NodeId, LoopVolume> disks = disks(cluster, nodes);
    // An fsync that overlaps the ext4 shutdown can succeed although its data is discarded. A node
    // that acknowledges after fsync must therefore be paused first, or killed first if it is
    // embedded and cannot be paused.
    boolean awaitsFsync = awaitsFsync(cluster);
    boolean canFreeze = cluster.spec().topology() == Topology.PROCESSES;
    if (awaitsFsync && canFreeze) {
      nodes.stream()
          .filter(
              node -> cluster.pid(node).stream().anyMatch(pid -> ProcessHandle.of(pid).isPresent()))
          .filter(node -> !cluster.isPaused(node))
          .forEach(cluster::pause);
    }
    // Except in that embedded case, fail all disks before any kill, because a dying process would
    // still finish its fsync.
    if (!awaitsFsync || canFreeze) {
      disks.values().forEach(LoopVolume::fail);
    }
    StoppedNodes downed = StoppedNodes.kill(POWER_LOSS_NAME, cluster, nodes);
    disks.values().forEach(LoopVolume::losePower);
    return downed;
  }

  private static boolean awaitsFsync(Cluster cluster) {
    Setting<Flush> flush = CommonSettings.FLUSH;
    return flush.parse(cluster.spec().settings().getOrDefault(flush.key(), flush.defaultText()))
        != Flush.NONE;
  }

  /** Faulty disks whose nodes were left running. */
  private record HurtDisks(String what, Kind kind, Cluster cluster, Map<NodeId, LoopVolume> disks)
      implements Injected {
    @Override
    public FaultEvidence landed() {
      for (Map.Entry<NodeId, LoopVolume> disk : disks.entrySet()) {
        if (!isHurt(disk.getValue())) {
          return new FaultEvidence(false, "the disk of " + disk.getKey() + " works");
        }
      }
      return new FaultEvidence(true, "writes do not end well on the disks of " + disks.keySet());
    }

    private boolean isHurt(LoopVolume disk) {
      return kind == Kind.STALL ? disk.isFrozen() : refusesWrites(disk.mountPoint());
    }

    private static boolean refusesWrites(Path mountPoint) {
      Path probe = mountPoint.resolve(PROBE);
      try {
        Files.writeString(probe, "x".repeat(8_192), StandardCharsets.US_ASCII);
        Files.delete(probe);
        return false;
      } catch (IOException refused) {
        return true;
      }
    }

    @Override
    public void heal() throws StartException {
      for (Map.Entry<NodeId, LoopVolume> disk : disks.entrySet()) {
        healOne(disk.getKey(), disk.getValue());
      }
    }

    private void healOne(NodeId node, LoopVolume disk) throws StartException {
      switch (kind) {
        case STALL -> {
          disk.thaw();
          awaitRecovery(node);
          restartIfFailed(node);
        }
        case FULL -> {
          disk.unfill();
          restartIfFailed(node);
        }
        case ERROR -> {
          // A failed file system can be remounted only when no process uses it.
          if (cluster.status(node).state() != NodeStatus.State.STOPPED) {
            cluster.kill(node);
          }
          disk.remount();
          cluster.start(node);
        }
        case POWER_LOSS -> throw new IllegalStateException("a power loss takes the node too");
      }
    }

    /**
     * Waits for a node to recover from a stall by itself. An immediate restart would hide a failure
     * to recover.
     */
    private void awaitRecovery(NodeId node) {
      long deadline = System.nanoTime() + RECOVERY_MAX.toNanos();
      while (cluster.status(node).state() == NodeStatus.State.FAILED
          && deadline - System.nanoTime() > 0) {
        PollDelay.millis(50);
      }
    }

    /**
     * Restarts a node that has failed, as an operator would. A node may legitimately take itself
     * out of service after a disk fault.
     */
    private void restartIfFailed(NodeId node) throws StartException {
      if (cluster.status(node).state() == NodeStatus.State.FAILED) {
        cluster.kill(node);
        cluster.start(node);
      }
    }
  }
}
