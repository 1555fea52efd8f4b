package io.rvi.contract;

import io.rvi.spi.LogBackend;
import io.rvi.spi.StartException;
import java.util.Map;

/**
 * Creates clusters of one backend in one topology, such as in this JVM or in separate processes.
 * Each backend supplies such a factory to the contract test suite.
 */
public interface ContractClusters {
  /** The backend under test, from which the suite reads the declared capabilities and features. */
  LogBackend backend();

  /**
   * Starts a cluster on fresh directories and returns once every node serves requests.
   *
   * @param nodes the number of nodes, 1 or more; their ids are 1, 2, ...
   * @param overrides settings that override this factory's own
   * @throws StartException if a node cannot start; nothing is left running
   */
  ContractCluster create(int nodes, Map<String, String> overrides) throws StartException;

  /**
   * Returns the overrides for a cluster that many tests share. It receives no faults, and gains
   * partitions with every test.
   */
  default Map<String, String> sharedOverrides() {
    return Map.of();
  }
}
