package io.rvi.bench.internal.experiments.deployment.analysis;

import io.rvi.bench.report.internal.EndToEnd;
import io.rvi.bench.report.internal.FigureIndex;
import io.rvi.bench.result.CitedFigure;
import java.util.Optional;

/** The stored figures that findings rest on. They mean the same under every rules version. */
public enum DeploymentMetric {
  P50("append.p50"),
  P99("append.p99"),
  END_TO_END_P99(EndToEnd.P99),
  PAUSES_ALL_P99("pauses.all.p99"),
  PAUSES_FOLLOWED_P99("pauses.followed.p99"),
  SERVER_TRAFFIC("cross-zone.servers"),
  CLIENT_TRAFFIC("cross-zone.clients"),
  ZONE_LOSS_LED("zone-loss.led"),
  ZONE_LOSS_FOLLOWED("zone-loss.followed"),
  /** A lower bound if some partition did not resume in some trial. */
  ZONE_LOSS_WORST("zone-loss.worst"),
  NODE_KILL_LED("node-kill.led"),
  NODE_KILL_FOLLOWED("node-kill.followed"),
  NODE_KILL_WORST("node-kill.worst"),
  RECORDS_AT_RISK("records.at-risk"),
  /** In zone losses and node kills together, which share one history. */
  RECORDS_LOST("records.lost");

  private final String metric;

  DeploymentMetric(String metric) {
    this.metric = metric;
  }

  /** The last part of its result ids. */
  public String metric() {
    return metric;
  }

  /** A cell's figure, if it has a value. */
  public Optional<CitedFigure> of(FigureIndex book, String cell) {
    return book.measured(DeploymentPlan.NAME, cell, metric);
  }
}
