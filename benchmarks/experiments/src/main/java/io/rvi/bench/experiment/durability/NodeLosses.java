package io.rvi.bench.experiment.durability;

import io.rvi.api.NodeId;
import io.rvi.bench.lab.Cluster;
import io.rvi.spi.TruncatedRecords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the records that were truncated after an unclean election, according to the nodes' log
 * files. The count has two bounds. If a node was the only in-sync replica when it died, its whole
 * log was committed, but it may not remember its latest high watermark. The lower bound therefore
 * counts the truncated records that the node knows were committed, and the upper bound counts all
 * truncated records.
 */
final class NodeLosses {
  // The truncated records are kept as sets of offsets, so that a record counts once even if several
  // nodes report it.
  private final Set<Long> lost = new HashSet<>();
  private final Set<Long> cut = new HashSet<>();

  /**
   * Reads the log files of all nodes.
   *
   * @return null if no node has a log file
   */
  static @Nullable NodeLosses of(Cluster cluster) throws IOException {
    NodeLosses losses = new NodeLosses();
    boolean hasLog = false;
    for (NodeId node : cluster.nodes()) {
      Path file = cluster.logFile(node);
      if (Files.exists(file)) {
        hasLog = true;
        try (Stream<String> lines = Files.lines(file)) {
          lines.forEach(losses::collect);
        } catch (UncheckedIOException e) {
          throw e.getCause();
        }
      }
    }
    return hasLog ? losses : null;
  }

  /** Adds the truncation that a log line reports, if any. */
  void collect(String line) {
    TruncatedRecords.in(line).ifPresent(this::add);
  }

  private void add(TruncatedRecords records) {
    for (long offset = records.first(); offset <= records.last(); offset++) {
      cut.add(offset);
      if (records.wasCommitted()) {
        lost.add(offset);
      }
    }
  }

  /** The lower bound: truncated records that are known to have been committed. */
  long least() {
    return lost.size();
  }

  /** The upper bound: all truncated records. */
  long most() {
    return cut.size();
  }
}
