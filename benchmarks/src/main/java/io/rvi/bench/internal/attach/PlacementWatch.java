package io.rvi.bench.internal.attach;

import io.rvi.bench.internal.experiments.attach.analysis.Disturbance.Change;
import io.rvi.spi.StartException;
import io.rvi.spi.attach.ExistingCluster.Partition;
import io.rvi.spi.attach.ExistingCluster.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Follows what a cluster reports of one topic's brokers, leaders and in-sync replicas. */
final class PlacementWatch {
  private static final int CHANGES_MAX = 1_000;

  private final LoadedTopic topic;
  private final List<Change> changes = new ArrayList<>();
  private Placement latest;
  private boolean isCurrent = true;

  PlacementWatch(LoadedTopic topic) throws StartException, InterruptedException {
    this.topic = topic;
    this.latest = topic.site.ask(() -> topic.site.cluster.placement(topic.name));
  }

  /** Asks once. A request that times out shows nothing, and is no change. */
  void look(LongSupplier nowNs) throws InterruptedException {
    Placement before = latest;
    try {
      Placement now = topic.site.cluster.placement(topic.name);
      isCurrent = now.partitions().size() == before.partitions().size();
      latest = isCurrent ? now : before;
    } catch (StartException e) {
      isCurrent = false;
    }
    Change change =
        new Change(
            nowNs.getAsLong(),
            missing(before.brokers(), latest),
            missing(latest.brokers(), before),
            differing(before, Partition::leader),
            differing(before, Partition::inSync));
    boolean isChange =
        change.left().size() + change.joined().size() + change.leaders() + change.inSyncSets() > 0;
    if (isChange && changes.size() < CHANGES_MAX) {
      changes.add(change);
    }
  }

  private int differing(Placement before, Function<Partition, @Nullable Object> part) {
    return (int)
        IntStream.range(0, latest.partitions().size())
            .filter(
                i ->
                    !Objects.equals(
                        part.apply(before.partitions().get(i)),
                        part.apply(latest.partitions().get(i))))
            .count();
  }

  /** Those of some brokers that a placement does not list as alive. */
  private static List<Integer> missing(Set<Integer> brokers, Placement placement) {
    return brokers.stream().filter(id -> !placement.brokers().contains(id)).sorted().toList();
  }

  /** Starts the list of changes again. */
  void forgetChanges() {
    changes.clear();
  }

  List<Change> changes() {
    return List.copyOf(changes);
  }

  /** Whether the cluster answered the last request. */
  boolean isCurrent() {
    return isCurrent;
  }

  /** The most replicas that one partition lacks. */
  int absentReplicas() {
    return latest.partitions().stream()
        .mapToInt(one -> missing(one.replicas(), latest).size())
        .max()
        .orElse(0);
  }

  /**
   * Whether the last request showed as many brokers as the plan did, and every replica alive and in
   * sync under a leader.
   */
  boolean isWhole() {
    return isCurrent
        && latest.brokers().size() >= topic.site.cluster.description().brokers()
        && absentReplicas() == 0
        && latest.partitions().stream()
            .allMatch(one -> one.leader() != null && one.inSync().containsAll(one.replicas()));
  }

  /** The leader of the first partition of a whole topic. */
  int leader() {
    return Objects.requireNonNull(latest.partitions().get(0).leader());
  }
}
