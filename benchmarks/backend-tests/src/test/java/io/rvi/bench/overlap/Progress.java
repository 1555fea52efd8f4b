package io.rvi.bench.overlap;

import io.rvi.bench.lab.Cluster;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Checks that appends are acknowledged during outages, and records how long each wait for an
 * acknowledgement took.
 */
final class Progress {
  private final Cluster cluster;
  private final Journal journal;
  private final Map<String, LongSummaryStatistics> waitsMs = new TreeMap<>();

  Progress(Cluster cluster, Journal journal) {
    this.cluster = cluster;
    this.journal = journal;
  }

  /** Waits until each partition has acknowledged an append sent at {@code sinceNs} or later. */
  void await(Load load, List<Integer> partitions, Fault.Outage outage, long sinceNs, boolean large)
      throws Exception {
    if (partitions.isEmpty()) {
      journal.note("no partition has a quorum during " + outage);
      return;
    }
    String goal = "an append to each of partitions " + partitions + " during " + outage;
    long startNs = System.nanoTime();
    try {
      Polls.until(goal, () -> stalled(load, partitions, sinceNs, large).isEmpty());
    } catch (AssertionError e) {
      // Record the statuses now. Ending the campaign heals a hung disk, which changes what the
      // nodes report.
      cluster.nodes().forEach(node -> journal.note(node + " reports " + cluster.status(node)));
      throw new AssertionError(
          "partitions "
              + stalled(load, partitions, sinceNs, large)
              + " have a quorum but acknowledge nothing during "
              + outage,
          e);
    }
    long waitMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    journal.note("waited " + waitMs + " ms for " + goal);
    waitsMs.computeIfAbsent(outage.kind(), kind -> new LongSummaryStatistics()).accept(waitMs);
  }

  static List<Integer> stalled(Load load, List<Integer> partitions, long sinceNs, boolean large) {
    return partitions.stream().filter(partition -> !load.probe(partition, sinceNs, large)).toList();
  }

  /** Summarizes the waits, with one line for each kind of outage. */
  List<String> summary() {
    return waitsMs.entrySet().stream()
        .map(
            waits ->
                "progress during "
                    + waits.getKey()
                    + ": longest wait "
                    + waits.getValue().getMax()
                    + " ms, checks "
                    + waits.getValue().getCount())
        .toList();
  }
}
