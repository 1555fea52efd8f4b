package io.rvi.bench.plan;

import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Topology;
import io.rvi.spi.CommonSettings;
import java.util.Map;
import java.util.TreeMap;

/** The cluster that a cell runs on. */
public final class CellCluster {
  private CellCluster() {}

  /**
   * Returns the spec of the cluster to start for a cell. It uses the cell's settings, and the
   * harness's defaults for everything else. Its nodes share no server JVM, so that faults can hit
   * one of them.
   */
  public static ClusterSpec spec(Cell cell) {
    Map<String, String> settings = new TreeMap<>(cell.settings());
    settings.put(
        CommonSettings.FLUSH.key(),
        CommonSettings.FLUSH.type().writer().apply(cell.flushInEffect()));
    Topology topology = cell.topology() == Topology.SHARED ? Topology.PROCESSES : cell.topology();
    return ClusterSpec.of(cell.backend(), cell.replicas(), topology)
        .withSettings(settings)
        .withServices(LabZooKeeper.services(cell.settings()));
  }
}
