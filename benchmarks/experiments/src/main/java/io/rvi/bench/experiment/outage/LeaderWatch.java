package io.rvi.bench.experiment.outage;

import io.rvi.api.TopicDescription;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.trial.PartitionPoller;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Polls a partition for a new epoch. It records when any replica first reports one, and when a new
 * epoch first has a leader.
 */
final class LeaderWatch implements AutoCloseable {
  private static final long BETWEEN_LOOKS_MS = 10;

  private final long epochBefore;
  private final PartitionPoller looks;
  private volatile @Nullable Long epochSeenNs;
  private volatile @Nullable Long leaderSeenNs;

  /**
   * Starts polling.
   *
   * @param epochBefore the epoch before the fault
   * @param clockNs the load's clock
   */
  // The fields that the poller uses are set before it starts.
  @SuppressWarnings("ThisEscapedInObjectConstruction")
  LeaderWatch(Cluster cluster, String topic, long epochBefore, LongSupplier clockNs) {
    this.epochBefore = epochBefore;
    this.looks = PartitionPoller.start(cluster, topic, BETWEEN_LOOKS_MS, clockNs, this::note);
  }

  private boolean note(TopicDescription.Partition partition, long nowNs) {
    boolean known =
        partition.epoch() > epochBefore
            || partition.replicaStates().stream().anyMatch(state -> state.epoch() > epochBefore);
    if (known && epochSeenNs == null) {
      epochSeenNs = nowNs;
    }
    if (partition.epoch() > epochBefore && partition.leader().isPresent()) {
      leaderSeenNs = nowNs;
    }
    return leaderSeenNs == null;
  }

  @Nullable Long epochSeenNs() {
    return epochSeenNs;
  }

  @Nullable Long leaderSeenNs() {
    return leaderSeenNs;
  }

  long lookEveryMaxNs() {
    return looks.lookEveryMaxNs();
  }

  @Override
  public void close() {
    looks.close();
  }
}
