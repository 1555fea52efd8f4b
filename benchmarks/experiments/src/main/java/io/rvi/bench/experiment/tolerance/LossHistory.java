package io.rvi.bench.experiment.tolerance;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.bench.analysis.Audits;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.history.Checker;
import io.rvi.bench.history.HistoryClock;
import io.rvi.bench.history.HistoryEvent;
import io.rvi.bench.history.HistoryWriter;
import io.rvi.bench.history.LogScan;
import io.rvi.bench.history.RecordedProducer;
import io.rvi.bench.history.Verdict;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.trial.BoundedWait;
import io.rvi.bench.trial.CheckedLoad;
import io.rvi.bench.trial.OfflineData;
import io.rvi.spi.OfflineLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The histories of one topic in a disk-loss trial. The appends are recorded once. Each later read
 * of the log gets its own history file with a copy of the appends, so that it has its own verdict
 * and can be rechecked from that file alone.
 */
record LossHistory(Cluster cluster, String topic, Path directory, int recordBytes) {
  /** The time limit for an append to be acknowledged. The wait may include an ISR change. */
  static final Duration ACK_MAX = Duration.ofSeconds(60);

  private Path appendsFile() {
    return directory.resolve(topic + "-appends.history");
  }

  /**
   * Appends records and waits until all are acknowledged.
   *
   * @throws TrialException if one is not acknowledged
   */
  void append(LogClient client, int records)
      throws IOException, TrialException, InterruptedException {
    try (HistoryWriter history = new HistoryWriter(appendsFile(), begun(cluster.nodes()));
        RecordedProducer producer =
            new RecordedProducer(
                client.open(topic, 0), 0, recordBytes, history, HistoryClock::nowNs)) {
      List<CompletableFuture<?>> appends = new ArrayList<>();
      for (int i = 0; i < records; i++) {
        appends.add(producer.append(HistoryClock.nowNs()));
      }
      for (CompletableFuture<?> append : appends) {
        Object acked = BoundedWait.result(append, ACK_MAX, "an append to " + topic);
        if (acked == null) {
          throw new TrialException("an append to " + topic + " ended without an offset", null);
        }
      }
    }
  }

  private HistoryEvent.Begun begun(List<NodeId> replicas) {
    return new HistoryEvent.Begun(topic + "-0", replicas.stream().map(NodeId::toString).toList());
  }

  /**
   * Reads the logs of stopped replicas from disk.
   *
   * @param replicas the surviving replicas
   * @return the number of acknowledged records that none of them has
   */
  long lostOnDisks(String name, List<NodeId> replicas) throws IOException, TrialException {
    Path file = directory.resolve(topic + "-" + name + ".history");
    try (HistoryWriter history = new HistoryWriter(file, begun(replicas))) {
      Audits.forEachAppend(appendsFile(), history::record);
      LogScan scan = CheckedLoad.scan(cluster, history, recordBytes);
      for (NodeId replica : replicas) {
        try (OfflineData data = new OfflineData(cluster, replica);
            OfflineLog log = cluster.backend().readOffline(data.directory(), topic, 0)) {
          String complaint = scan.offline(replica.toString(), log);
          if (!complaint.isEmpty()) {
            throw new TrialException(
                "the disk of " + replica + " was not read: " + complaint, null);
          }
        }
      }
    }
    return Checker.check(file).lost();
  }

  /**
   * Reads the log through a client.
   *
   * @param patience the time limit for reading
   * @return the verdict; {@code unavailable} is above 0 if the log could not be read to its end
   */
  Verdict served(String name, List<NodeId> replicas, LogClient client, Duration patience)
      throws IOException, InterruptedException {
    Path file = directory.resolve(topic + "-" + name + ".history");
    try (HistoryWriter history = new HistoryWriter(file, begun(replicas))) {
      Audits.forEachAppend(appendsFile(), history::record);
      // A read failure is recorded in the history and appears in the verdict's remarks.
      String unused =
          CheckedLoad.scan(cluster, history, recordBytes)
              .live(client.open(topic, 0), "reader", CheckedLoad.strongestRead(cluster), patience);
    }
    return Checker.check(file);
  }
}
