package io.rvi.memory;

import io.rvi.api.NodeId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One node's stored records, which survive its restarts. A node whose directory was wiped gets a
 * new instance, which the cluster treats as a different replica despite the same node id.
 *
 * <p>Guarded by the cluster's lock.
 */
final class MemoryDisk {
  /**
   * A stored record.
   *
   * @param epoch the leader epoch in which the record was appended
   * @param payload never modified
   */
  @SuppressWarnings("ArrayRecordComponent") // Shared by all replicas and copied for each reader.
  record Entry(long epoch, byte[] payload) {}

  /** Identifies a partition. */
  record PartitionId(String topic, int number) {}

  private final String cluster;
  private final NodeId node;
  private final Path directory;
  private final Map<PartitionId, List<Entry>> logs = new HashMap<>();

  MemoryDisk(String cluster, NodeId node, Path directory) {
    this.cluster = cluster;
    this.node = node;
    this.directory = directory;
  }

  String cluster() {
    return cluster;
  }

  NodeId node() {
    return node;
  }

  Path directory() {
    return directory;
  }

  /**
   * A partition's records, indexed by offset. The list is created on first use, and only that
   * partition's {@link MemoryPartition} may modify it.
   */
  List<Entry> log(PartitionId partition) {
    return logs.computeIfAbsent(partition, absent -> new ArrayList<>());
  }

  Collection<List<Entry>> logs() {
    return logs.values();
  }

  /** Deletes the partition's replica, if there is one. */
  void drop(PartitionId partition) {
    logs.remove(partition);
  }

  boolean holds(PartitionId partition) {
    return logs.containsKey(partition);
  }
}
