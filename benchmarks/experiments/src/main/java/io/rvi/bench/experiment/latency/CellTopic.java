package io.rvi.bench.experiment.latency;

import io.rvi.api.LogClient;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.DirtyPages;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadLevel;
import io.rvi.bench.trial.LoadTrial;
import io.rvi.bench.trial.LoadedCluster;
import io.rvi.bench.trial.StepWork;
import io.rvi.bench.trial.TopicClients;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;

/**
 * The topic of one cell. Its load runs in slices that alternate with those of the other cells'
 * topics. It also counts the bytes that its slices add.
 */
final class CellTopic {
  /**
   * The number of slices per topic in which bytes are counted. It is small because each count has
   * to list every file.
   */
  private static final int COUNTED_SLICES = 3;

  /**
   * After a slice, the harness writes back dirty pages if more than this many bytes were appended
   * since it last did so. A smaller amount does not make the kernel throttle a later slice.
   */
  private static final long UNWRITTEN_BYTES_MAX = 1 << 20;

  private final Cell cell;
  private final Cluster cluster;
  private final LogClient client;
  private final TopicClients clients;
  private final Map<LoadLevel, LoadTrial> trials;
  private ByteCount bytes = ByteCount.ZERO;
  private int slices;

  /** The number of appends that had been sent at the last write-back. */
  private long written;

  CellTopic(
      Cell cell,
      Cluster cluster,
      LogClient client,
      TopicClients clients,
      Map<LoadLevel, LoadTrial> trials) {
    this.cell = cell;
    this.cluster = cluster;
    this.client = client;
    this.clients = clients;
    this.trials = Map.copyOf(trials);
  }

  Cell cell() {
    return cell;
  }

  Cluster cluster() {
    return cluster;
  }

  LogClient client() {
    return client;
  }

  TopicClients clients() {
    return clients;
  }

  /**
   * Returns the topic's trial at the base rate. That trial also measures the idle period and the
   * throughput bursts.
   */
  LoadTrial trial() {
    return trial(LoadLevel.BASE);
  }

  LoadTrial trial(LoadLevel level) {
    return Objects.requireNonNull(trials.get(level));
  }

  ByteCount bytes() {
    return bytes;
  }

  void slice(LoadLevel level)
      throws StartException, TrialException, IOException, InterruptedException {
    turn(slices++ < COUNTED_SLICES, trial(level)::latencyRound);
    long sent = trials.values().stream().mapToLong(LoadTrial::sent).sum();
    if ((sent - written) * cell.recordBytes() > UNWRITTEN_BYTES_MAX) {
      DirtyPages.writeBack(cluster);
      written = sent;
    }
  }

  double pressureAt(int ratePerSecond) throws TrialException, IOException, InterruptedException {
    LoadedCluster.awaitLevel(cluster, clients.topic(), "before a probe of " + cell.name());
    return trial().pressureAt(ratePerSecond);
  }

  void burst() throws StartException, TrialException, IOException, InterruptedException {
    turn(true, trial()::throughputRound);
    DirtyPages.writeBack(cluster);
  }

  private void turn(boolean countsBytes, StepWork load)
      throws StartException, TrialException, IOException, InterruptedException {
    ByteCount before = countsBytes ? ByteCount.of(cluster, clients) : null;
    load.run();
    // Wait for the followers, because one that is still catching up would disturb the next slice.
    LoadedCluster.awaitLevel(cluster, clients.topic(), "after load on " + cell.name());
    if (countsBytes) {
      bytes = bytes.plusGrowth(before, ByteCount.of(cluster, clients));
    }
  }
}
