package io.rvi.bench.attach;

import io.rvi.bench.attach.Disturbance.Change;
import io.rvi.bench.attach.Disturbance.Roles;
import io.rvi.spi.StartException;
import io.rvi.spi.attach.ExistingCluster.Partition;
import io.rvi.spi.attach.ExistingCluster.Placement;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the placement of one topic, that is, the brokers, leaders and in-sync replicas that the
 * cluster reports for it.
 */
final class PlacementWatch {

  private final LoadedTopic topic;

  /** Each placement in which a leader changed, keyed by the time at which it was seen. */
  private final NavigableMap<Long, Placement> history = new TreeMap<>();

  private Placement latest;
  private boolean isCurrent = true;

  PlacementWatch(LoadedTopic topic) throws StartException, InterruptedException {
    this.topic = topic;
    this.latest = topic.site.ask(() -> topic.site.cluster.placement(topic.name));
    history.put(Long.MIN_VALUE, latest);
  }

  /**
   * Polls the placement once, and returns the change since the last poll, if any. A request that
   * fails or times out counts as no change.
   */
  Optional<Change> look(LongSupplier nowNs) throws InterruptedException {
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
            differing(before, Partition::inSync),
            new Roles(
                lost(before, latest, one -> one.leader() == null ? Set.of() : Set.of(one.leader())),
                lost(before, latest, Partition::inSync),
                lost(latest, before, Partition::inSync)));
    if (change.leaders() > 0) {
      history.put(change.atNs(), latest);
    }
    return Optional.of(change).filter(one -> one.affectsReplicas() || one.leaders() > 0);
  }

  /**
   * Returns the brokers that have the given role for a partition in {@code from}, but no longer
   * have it in {@code to}.
   */
  private static List<Integer> lost(
      Placement from, Placement to, Function<Partition, Set<Integer>> role) {
    return IntStream.range(0, from.partitions().size())
        .boxed()
        .flatMap(
            i ->
                role.apply(from.partitions().get(i)).stream()
                    .filter(id -> !role.apply(to.partitions().get(i)).contains(id)))
        .distinct()
        .toList();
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

  /** The given brokers that the placement does not list as alive. */
  private static List<Integer> missing(Set<Integer> brokers, Placement placement) {
    return brokers.stream().filter(id -> !placement.brokers().contains(id)).sorted().toList();
  }

  /**
   * Returns the last broker that was seen to lead a partition at or before a time, or -1 if there
   * was none.
   */
  int leaderAt(int partition, long atNs) {
    return history.headMap(atNs, true).descendingMap().values().stream()
        .flatMap(view -> Stream.ofNullable(view.partitions().get(partition).leader()))
        .findFirst()
        .orElse(-1);
  }

  /**
   * Returns the brokers that lead no partition of the topic. A failure of such a broker might not
   * cause any stall.
   */
  List<Integer> unwatched() {
    return idle(topic.site, latest);
  }

  /** The brokers of a site that lead no partition of a topic. */
  static List<Integer> idle(Site site, Placement placement) {
    return Stream.concat(placement.brokers().stream(), site.earlier.down().stream())
        .distinct()
        .filter(id -> placement.partitions().stream().noneMatch(one -> id.equals(one.leader())))
        .sorted()
        .toList();
  }

  /** Whether the cluster answered the last request. */
  boolean isCurrent() {
    return isCurrent;
  }

  /** Returns the highest number of replicas that any one partition has on brokers that are down. */
  int absentReplicas() {
    return latest.partitions().stream()
        .mapToInt(one -> missing(one.replicas(), latest).size())
        .max()
        .orElse(0);
  }

  /**
   * Whether the last poll showed the topic fully healthy: no fewer brokers than when the run was
   * planned, a leader for every partition, and every replica alive and in sync.
   */
  boolean isWhole() {
    return isCurrent
        && latest.brokers().size() >= topic.site.cluster.description().brokers()
        && absentReplicas() == 0
        && latest.partitions().stream()
            .allMatch(one -> one.leader() != null && one.inSync().containsAll(one.replicas()));
  }

  /** The leader of the first partition. */
  int leader() {
    return leaderAt(0, Long.MAX_VALUE);
  }
}
