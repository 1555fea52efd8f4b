package io.rvi.raft.membership;

import io.rvi.api.NodeId;
import io.rvi.raft.election.SoleVoters;
import io.rvi.raft.election.UnreadableLogs;
import io.rvi.raft.replica.LocalReplicas;
import io.rvi.raft.replica.Repairs;
import io.rvi.raft.replica.Timers;
import io.rvi.raft.storage.GroupEntry;
import io.rvi.raft.storage.GroupRegistry;
import io.rvi.raft.wire.ChangeRow;
import io.rvi.raft.wire.Row;
import io.rvi.raft.wire.Topic;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.StartException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Creates and deletes this node's partition replicas to match the catalog, on its own thread. The
 * catalog is the Raft group that holds the topics and their replica assignments.
 *
 * <p>The local catalog replica only triggers a check. Every action is based on a fresh response
 * from the catalog's leader. A node reports a replica to the catalog as <i>ready</i> before the
 * replica becomes a voter. The node reports a replica as <i>lost</i> if the catalog lists the
 * replica as ready but the node's {@link GroupRegistry} has no entry for it. These reports give two
 * guarantees:
 *
 * <ul>
 *   <li>A wiped replica never resumes voting on its own. It is reported as lost, removed from the
 *       voters, and then recreated as a non-voter for the leader to add.
 *   <li>A replica is deleted only after a reassignment away from this node has completed. The node
 *       cannot have become a voter again in the meantime, because that requires a new ready report,
 *       which only this thread sends.
 * </ul>
 *
 * <p>A replica with a damaged log is an exception to the second guarantee. Such a replica is also
 * reported as lost, but it keeps running until the group has removed it from the voters, and only
 * then is deleted and recreated. An outdated replica that {@link SoleVoters} keeps closed is
 * replaced in the same way.
 */
public final class ReplicaReconciler {
  private static final long PERIOD_MS = 100;

  /**
   * How many times in a row the reconciler reopens a group before it gives up. The count resets
   * when the last reopening is more than {@link #LONG_NANOS} ago.
   */
  private static final int REOPENED_MAX = 3;

  private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final NodeSpec spec;
  private final GroupRegistry registry;
  private final LocalReplicas localReplicas;
  private final CatalogCalls catalog;
  private final FirstVoters firstVoters;
  private final Repairs repairs;
  private final UnreadableLogs unreadable;
  private final SoleVoters soleVoters;
  private final Consumer<String> failed;
  private final Map<String, Topic> latest = new ConcurrentHashMap<>();
  private final Set<String> open = ConcurrentHashMap.newKeySet();

  /** The groups reopened after stopping, by name. Accessed only by the reconciler's thread. */
  private final Map<String, Reopened> reopened = new HashMap<>();

  private final ScheduledThreadPoolExecutor thread;

  /** False while the node is still opening its existing groups. No replica may be deleted then. */
  private volatile boolean started;

  /**
   * The recent reopenings of a group.
   *
   * @param times the number of consecutive reopenings, each within {@link #LONG_NANOS} of the
   *     previous one
   * @param atNanos the time of the last reopening
   */
  private record Reopened(int times, long atNanos) {}

  /**
   * Creates a reconciler that is idle until {@link #start}.
   *
   * @param failed receives the reason if a replica cannot be opened or deleted
   */
  public ReplicaReconciler(
      NodeSpec spec,
      GroupRegistry registry,
      LocalReplicas localReplicas,
      CatalogCalls catalog,
      Repairs repairs,
      UnreadableLogs unreadable,
      SoleVoters soleVoters,
      Consumer<String> failed) {
    this.spec = spec;
    this.registry = registry;
    this.localReplicas = localReplicas;
    this.catalog = catalog;
    this.firstVoters = new FirstVoters(spec.id(), registry, localReplicas, catalog);
    this.repairs = repairs;
    this.unreadable = unreadable;
    this.soleVoters = soleVoters;
    this.failed = failed;
    this.thread = Timers.create(spec.id(), "groups");
  }

  /** Starts to act on the catalog. Until then, {@link #changed} only records the changes. */
  public void start() {
    started = true;
    var unused =
        thread.scheduleWithFixedDelay(this::reconcile, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
  }

  public void close() {
    Timers.end(thread, spec.id() + "-groups");
  }

  /** Called when the local catalog replica has applied a change to a topic. */
  public void changed(Topic topic) {
    latest.put(topic.name(), topic);
    open.add(topic.name());
    if (!started) {
      return;
    }
    try {
      thread.execute(this::reconcile);
    } catch (RejectedExecutionException e) {
      // The node is shutting down, so no more replicas are opened or deleted.
    }
  }

  /** A partition's assignment in the local catalog replica; null if it is not known there yet. */
  @Nullable Row row(GroupEntry entry) {
    Topic topic = latest.get(entry.topic());
    return topic == null ? null : topic.rows().get(entry.partition());
  }

  /**
   * Whether a stopped group should fail the node. A group that stopped because this node was
   * removed from its voters does not fail the node. The reconciler reopens such a group if it is
   * needed again.
   */
  public boolean isFaultToEnd(GroupEntry entry) {
    Row row = entry.isCatalog() ? null : row(entry);
    if (entry.isCatalog()) {
      return !localReplicas.endedAsNonVoter(entry) && localReplicas.hasEnded(entry);
    }
    return localReplicas.isGivenUp(entry) && (row == null || row.target().contains(spec.id()));
  }

  /**
   * Whether to reopen a stopped group. Counts the attempt, and gives up if the group keeps
   * stopping.
   */
  private boolean mayReopen(GroupEntry entry) {
    if (localReplicas.isGivenUp(entry)) {
      return false;
    }
    if (localReplicas.endedAsNonVoter(entry)) {
      return true;
    }
    long nowNanos = System.nanoTime();
    Reopened last = reopened.get(entry.name());
    boolean ranForLong = last == null || nowNanos - last.atNanos() > LONG_NANOS;
    int times = last == null || ranForLong ? 1 : last.times() + 1;
    reopened.put(entry.name(), new Reopened(times, nowNanos));
    if (times > REOPENED_MAX) {
      localReplicas.giveUp(entry.id(spec.cluster()));
    }
    return times <= REOPENED_MAX;
  }

  /**
   * Whether this node has left the partition for good. The group may count this node's vote for as
   * long as the catalog lists the node as ready.
   */
  private boolean hasLeft(Row row) {
    return row.replicas().equals(row.target()) && !row.ready().contains(spec.id());
  }

  private void reconcile() {
    for (GroupEntry ended : localReplicas.ended()) {
      if (!ended.isCatalog() && !localReplicas.isGivenUp(ended)) {
        open.add(ended.topic());
      }
    }
    unreadable.damagedPartitions().forEach(damaged -> open.add(damaged.topic()));
    for (String name : List.copyOf(open)) {
      open.remove(name); // Remove before checking, so a concurrent change triggers a new check.
      Topic topic = latest.get(name);
      try {
        if (topic != null && isActionDue(topic) && !keep(name)) {
          open.add(name);
        }
      } catch (StartException e) {
        failed.accept(String.valueOf(e.getMessage()));
      } catch (RuntimeException e) { // An uncaught exception would silently cancel this task.
        failed.accept("can't maintain the replicas of " + name + ": " + e + "; restart the node");
      }
    }
    latest.values().forEach(this::reportLost);
  }

  /**
   * Reports this node's lost replicas to {@code Repairs}, so that an overdue replacement appears in
   * the node's status. The group's leader normally reports such a delay, but a group that has lost
   * a replica may have no leader.
   */
  private void reportLost(Topic topic) {
    String repair = "replacing lost replicas of " + topic.name();
    if (topic.rows().stream().anyMatch(row -> row.lost().contains(spec.id()))) {
      repairs.blocked(
          repair, "a majority of the other replicas must be reachable", System.nanoTime());
    } else {
      repairs.clear(repair);
    }
  }

  private boolean isActionDue(Topic topic) {
    for (int partition = 0; partition < topic.partitions(); partition++) {
      Row row = topic.rows().get(partition);
      GroupEntry entry = registry.find(GroupEntry.name(topic.name(), partition));
      if (isActionDue(row, entry)) {
        return true;
      }
    }
    return false;
  }

  private boolean isActionDue(Row row, @Nullable GroupEntry entry) {
    if (row.target().contains(spec.id())) {
      boolean runs = entry != null && entry.created() && !localReplicas.hasEnded(entry);
      return !runs
          || !row.ready().contains(spec.id())
          || (entry != null && unreadable.isReplaceable(entry, row));
    }
    if (entry == null) {
      return row.replicas().contains(spec.id()); // This node may be an initial voter.
    }
    return !entry.created() || hasLeft(row) || localReplicas.endedAsNonVoter(entry);
  }

  /**
   * Reconciles a topic's local replicas with the catalog's leader. Returns false if the caller must
   * retry.
   */
  private boolean keep(String name) throws StartException {
    Optional<Topic> found = catalog.find(name);
    Optional<Topic> topic = found.isEmpty() ? found : firstVoters.announce(found.get());
    if (topic.isEmpty()) {
      return false;
    }
    boolean done = true;
    FirstElections elections = new FirstElections();
    for (int partition = 0; partition < topic.get().partitions(); partition++) {
      GroupEntry before = registry.find(GroupEntry.name(name, partition));
      done &= keep(topic.get(), partition, topic.get().rows().get(partition));
      if (before != null && !before.created()) {
        localReplicas.division(before).ifPresent(opened -> elections.awaitRoom(opened.getInfo()));
      }
    }
    return done;
  }

  private boolean keep(Topic topic, int partition, Row row) throws StartException {
    NodeId self = spec.id();
    GroupEntry entry = registry.find(GroupEntry.name(topic.name(), partition));
    if (entry != null && soleVoters.isOutdatedPlan(entry, row)) {
      // Delete this outdated replica, because it would elect itself. The retry then treats it like
      // a wiped replica.
      delete(entry);
      return false;
    }
    if (!row.target().contains(self)) {
      if (entry != null && hasLeft(row)) {
        delete(entry);
      } else if (entry != null && localReplicas.endedAsNonVoter(entry)) {
        localReplicas.open(entry);
      } else if (entry != null && !entry.created() && entry.replicas().contains(self)) {
        // Open the replica anyway, because the group may need its vote to remove this node from the
        // voters.
        return beginAsVoter(topic, partition, row, entry);
      }
      return true;
    }
    if (row.lost().contains(self)) {
      return true; // Wait until the group has removed this node from its voters.
    }
    if (entry == null ? row.ready().contains(self) : unreadable.isReplaceable(entry, row)) {
      return changeRow(ChangeRow.Kind.LOST, topic, partition, row);
    }
    if (entry != null && unreadable.isDamaged(entry) && !row.ready().contains(self)) {
      delete(entry);
      return beginAsNewcomer(topic, partition, row, null);
    }
    if (entry != null
        && entry.created()
        && row.ready().contains(self)
        && (!localReplicas.hasEnded(entry) || !mayReopen(entry))) {
      return true;
    }
    if (entry != null && entry.replicas().contains(self)) {
      return beginAsVoter(topic, partition, row, entry);
    }
    return beginAsNewcomer(topic, partition, row, entry);
  }

  private void delete(GroupEntry entry) throws StartException {
    localReplicas.delete(entry);
    unreadable.forget(entry);
  }

  /**
   * Opens a replica as an initial voter. The node reports the replica as ready before opening it,
   * so that any later loss of the replica is detected.
   */
  private boolean beginAsVoter(Topic topic, int partition, Row row, GroupEntry entry)
      throws StartException {
    if (!row.ready().contains(spec.id())
        && !changeRow(ChangeRow.Kind.READY, topic, partition, row)) {
      return false;
    }
    localReplicas.open(entry);
    return true;
  }

  /** Opens a replica as a non-voter. The leader copies the log to it and then makes it a voter. */
  private boolean beginAsNewcomer(Topic topic, int partition, Row row, @Nullable GroupEntry known)
      throws StartException {
    GroupEntry entry = known;
    if (entry == null) {
      List<NodeId> others = row.shown().stream().filter(n -> !n.equals(spec.id())).toList();
      entry = GroupEntry.partition(topic.name(), partition, others);
      localReplicas.plan(entry);
    }
    localReplicas.open(entry);
    return row.ready().contains(spec.id())
        || changeRow(ChangeRow.Kind.READY, topic, partition, row);
  }

  private boolean changeRow(ChangeRow.Kind kind, Topic topic, int partition, Row row) {
    NodeId self = spec.id();
    Optional<Topic> after =
        catalog.change(
            new ChangeRow(kind, topic.name(), partition, row.generation(), List.of(self)));
    return after.isPresent()
        && after.get().rows().get(partition).ready().contains(self)
            == (kind == ChangeRow.Kind.READY);
  }
}
