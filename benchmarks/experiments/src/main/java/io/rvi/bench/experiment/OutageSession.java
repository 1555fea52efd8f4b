package io.rvi.bench.experiment;

import io.rvi.bench.internal.experiments.outage.OutageCluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;

/**
 * Injects a series of outages into one cluster under a continuous open-loop load. Each outage is
 * healed before the next begins.
 *
 * @deprecated use {@code rvi run -P experiment=outage}, which also checks the history
 */
@Deprecated
public final class OutageSession implements AutoCloseable {
  private final OutageCluster cluster;

  private OutageSession(OutageCluster cluster) {
    this.cluster = cluster;
  }

  /** Starts a cluster and its load; every append is recorded in {@code historyFile}. */
  public static OutageSession start(
      Lab lab,
      Cell cell,
      UnaryOperator<ClusterSpec> tuning,
      double ratePerSecond,
      Duration resumeMax,
      Path historyFile,
      long seed)
      throws StartException, TrialException, IOException, InterruptedException {
    return new OutageSession(
        OutageCluster.start(lab, cell, tuning, ratePerSecond, resumeMax, historyFile, seed));
  }

  /** Injects one event, measures it and heals it. */
  public OutageFinding.Trial trial(OutageEvent event)
      throws TrialException, StartException, InterruptedException {
    return cluster.trial(event);
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}
