package io.rvi.bench.fault;

import io.rvi.api.TopicDescription;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks over successive polls that each partition has a leader, and that all replicas are in sync
 * and have reached the high watermark of an earlier poll.
 *
 * <p>A single poll is not enough. When a majority commits records under load, the slowest replica
 * nearly always trails the high watermark by the records in flight. The replica matches the current
 * high watermark only by chance, and less often on a busy machine.
 */
final class TopicPoller {
  /** The largest high watermark that was seen for each partition while it had a leader. */
  private final Map<Integer, Long> highWatermarks = new HashMap<>();

  /**
   * Returns the problem that this poll shows, if any. The first poll of a partition always reports
   * a problem, because there is no earlier high watermark to compare with.
   */
  Optional<String> next(TopicDescription topic) {
    Map<Integer, Long> before = Map.copyOf(highWatermarks);
    for (TopicDescription.Partition partition : topic.partitions()) {
      if (partition.leader().isPresent()) {
        highWatermarks.merge(partition.partition(), partition.highWatermark(), Math::max);
      }
    }
    return topic.partitions().stream()
        .flatMap(
            partition ->
                missing(
                    topic.topic() + "-" + partition.partition(),
                    partition,
                    before.get(partition.partition()))
                    .stream())
        .findFirst();
  }

  private static Optional<String> missing(
      String name, TopicDescription.Partition partition, @Nullable Long highWatermark) {
    if (partition.leader().isEmpty()) {
      return Optional.of(name + " has no leader");
    }
    if (!partition.inSync().containsAll(partition.replicas())) {
      return Optional.of(
          name + " has in sync " + partition.inSync() + " of " + partition.replicas());
    }
    if (highWatermark == null) {
      return Optional.of(name + " had no leader at an earlier poll");
    }
    for (TopicDescription.ReplicaState replica : partition.replicaStates()) {
      if (replica.logEnd() < highWatermark) {
        return Optional.of(
            name
                + " on "
                + replica.node()
                + " ends at "
                + replica.logEnd()
                + ", below "
                + highWatermark);
      }
    }
    if (partition.replicaStates().size() < partition.replicas().size()) {
      return Optional.of(
          name + " has the state of only " + partition.replicaStates().size() + " of its replicas");
    }
    return Optional.empty();
  }
}
