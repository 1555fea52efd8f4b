package io.rvi.bench.experiment.latency;

import io.rvi.api.Consistency;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.finding.LoadBytes;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.host.Host;
import io.rvi.bench.host.Party;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.Links;
import io.rvi.bench.lab.NodeHosts;
import io.rvi.bench.os.LabException;
import io.rvi.bench.trial.BoundedWait;
import io.rvi.bench.trial.TopicClients;
import io.rvi.bench.trial.Topics;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a cluster's record and byte counts. The difference between two snapshots gives
 * {@link LoadBytes}.
 *
 * @param records the records in the topic under load
 * @param storedBytes the size of all nodes' files, without preallocated space
 * @param sentBytes the bytes sent between nodes; null if the links do not count traffic
 */
record ByteCount(long records, long storedBytes, @Nullable Long sentBytes) {
  static final ByteCount ZERO = new ByteCount(0, 0, 0L);

  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /**
   * Takes a snapshot.
   *
   * @return null if the high watermark cannot be read, which can happen after an overload, or if
   *     retention has begun to delete, which would be mistaken for less growth
   */
  static @Nullable ByteCount of(Cluster cluster, TopicClients clients)
      throws IOException, InterruptedException {
    long records = 0;
    long stored = 0;
    try {
      for (ReplicatedLog log : clients.partitions()) {
        records +=
            BoundedWait.result(
                log.highWatermark(Consistency.COMMITTED), PATIENCE, "asking for the log's end");
      }
      for (NodeId node : cluster.nodes()) {
        stored += bytesUnder(NodeHosts.of(cluster, node), cluster.dataDir(node));
      }
      for (ReplicatedLog log : clients.partitions()) {
        if (BoundedWait.result(log.startOffset(), PATIENCE, "asking for the log's start") > 0) {
          return null;
        }
      }
    } catch (TrialException e) {
      return null;
    }
    return new ByteCount(
        records,
        stored,
        cluster.links().map(links -> sent(cluster, clients.topic(), links)).orElse(null));
  }

  /**
   * Returns this count plus the growth between two snapshots, or this count unchanged if either
   * snapshot is null.
   */
  ByteCount plusGrowth(@Nullable ByteCount before, @Nullable ByteCount after) {
    if (before == null || after == null) {
      return this;
    }
    return new ByteCount(
        records + after.records - before.records,
        storedBytes + after.storedBytes - before.storedBytes,
        sentBytes == null || before.sentBytes == null || after.sentBytes == null
            ? null
            : sentBytes + after.sentBytes - before.sentBytes);
  }

  /**
   * Converts this count to a finding. Returns null if no record was appended or no bytes were
   * stored.
   */
  @Nullable LoadBytes asLoadBytes(int recordBytes) {
    return records <= 0 || storedBytes <= 0
        ? null
        : new LoadBytes(records * recordBytes, storedBytes, sentBytes);
  }

  /** Counts only the traffic between the topic's replicas, as other topics share the cluster. */
  private static long sent(Cluster cluster, String topic, Links links) {
    List<NodeId> replicas =
        cluster
            .describe(topic)
            .map(Topics::replicas)
            .orElseThrow(() -> new LabException("cannot describe topic " + topic));
    long bytes = 0;
    for (NodeId from : replicas) {
      for (NodeId to : replicas) {
        bytes +=
            from.equals(to) ? 0 : links.traffic(Party.node(from), Party.node(to)).passedBytes();
      }
    }
    return bytes;
  }

  static long bytesUnder(Host host, Path directory) throws IOException {
    return host.list(directory).stream().mapToLong(Host.StoredFile::written).sum();
  }
}
