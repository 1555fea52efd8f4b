package io.rvi.bench.internal.experiments.latency;

import io.rvi.api.Consistency;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.experiment.LoadBytes;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.trial.TopicClients;
import io.rvi.bench.internal.trial.Topics;
import io.rvi.bench.internal.trial.Waiting;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.LabException;
import io.rvi.bench.lab.Links;
import io.rvi.bench.lab.Party;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Bytes that a cluster has stored, sent and taken so far: the difference of two is {@link
 * LoadBytes}.
 *
 * @param records in the topic under load
 * @param storedBytes in the files of all nodes, without preallocated space
 * @param sentBytes between nodes; null without links that count
 */
record ByteCount(long records, long storedBytes, @Nullable Long sentBytes) {
  static final ByteCount ZERO = new ByteCount(0, 0, 0L);

  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final int BLOCK_BYTES = 4096;

  /**
   * Counts.
   *
   * @return null when the log does not say how long it is, as one may not that was overloaded
   */
  static @Nullable ByteCount of(Cluster cluster, TopicClients clients)
      throws IOException, InterruptedException {
    long records = 0;
    try {
      for (ReplicatedLog log : clients.partitions()) {
        records +=
            Waiting.result(
                log.highWatermark(Consistency.COMMITTED), PATIENCE, "asking for the log's end");
      }
    } catch (TrialException e) {
      return null;
    }
    long stored = 0;
    for (NodeId node : cluster.nodes()) {
      stored += bytesUnder(cluster.dataDir(node));
    }
    return new ByteCount(
        records,
        stored,
        cluster.links().map(links -> sent(cluster, clients.topic(), links)).orElse(null));
  }

  /** Adds the growth between two counts; nothing if one of them is missing. */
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

  /** This growth as a finding; null if no record was appended or none reached a file. */
  @Nullable LoadBytes asLoadBytes(int recordBytes) {
    return records <= 0 || storedBytes <= 0
        ? null
        : new LoadBytes(records * recordBytes, storedBytes, sentBytes);
  }

  /** Between the topic's replicas only, as other topics share the cluster. */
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

  /** Files that go while they are counted are those that a log has done with. */
  static long bytesUnder(Path directory) throws IOException {
    long[] bytes = {0};
    if (!Files.isDirectory(directory)) {
      return 0;
    }
    Files.walkFileTree(
        directory,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            // Closing a lock file would release an embedded node's lock, so small files stay shut.
            bytes[0] += attributes.size() < BLOCK_BYTES ? attributes.size() : bytesWritten(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException gone) {
            return FileVisitResult.CONTINUE;
          }
        });
    return bytes[0];
  }

  /** The length without trailing zeros. Preallocated space is zeros, and the payload is random. */
  private static long bytesWritten(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
      for (long at = channel.size() / BLOCK_BYTES * BLOCK_BYTES; at >= 0; at -= BLOCK_BYTES) {
        for (int end = channel.read(block.clear(), at); end > 0; end--) {
          if (block.get(end - 1) != 0) {
            return at + end;
          }
        }
      }
      return 0;
    } catch (NoSuchFileException deleted) {
      return 0;
    }
  }
}
