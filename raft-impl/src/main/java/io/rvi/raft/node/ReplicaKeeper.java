package io.rvi.raft.node;

import io.rvi.api.NodeId;
import io.rvi.raft.wire.ChangeRow;
import io.rvi.raft.wire.Row;
import io.rvi.raft.wire.Topic;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.StartException;
import java.util.ArrayList;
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
 * Opens and deletes this node's replicas as the catalog wants it, on a thread of its own.
 *
 * <p>What this node's replica of the catalog says prompts a look; what is done follows from what
 * the catalog's leader answers then. A node says that it is ready before it becomes a voter of a
 * group, and to have lost a replica when the catalog knows that it was ready and its directory is
 * not there. Thus:
 *
 * <ul>
 *   <li>an emptied directory never becomes a voter again by itself: its replica is lost, the group
 *       drops it from its voters, and then it begins anew as a replica that is to be added;
 *   <li>a replica is deleted only when the partition has reached a target without this node, and
 *       could not have come back meanwhile: that takes this node's word, given on this thread.
 * </ul>
 */
final class ReplicaKeeper {
  private static final long PERIOD_MS = 100;

  /** How often in a row a group that does not run for long is opened anew before it is given up. */
  private static final int REOPENED_MAX = 3;

  private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Each reply holds the whole topic, and all must arrive within one call's timeout. */
  private static final int CHANGES_IN_FLIGHT = 32;

  private final NodeSpec spec;
  private final GroupRegistry registry;
  private final GroupCarrier carrier;
  private final CatalogCalls catalog;
  private final Repairs repairs;
  private final Consumer<String> failed;
  private final Map<String, Topic> latest = new ConcurrentHashMap<>();
  private final Set<String> open = ConcurrentHashMap.newKeySet();

  /** Of groups that had ended by themselves, by name; used on the thread alone. */
  private final Map<String, Reopened> reopened = new HashMap<>();

  private final ScheduledThreadPoolExecutor thread;

  /** Before it, what the node holds is still being opened: nothing may be deleted meanwhile. */
  private volatile boolean started;

  /**
   * That a group was opened anew.
   *
   * @param times in a row, without having run for long in between
   * @param atNanos when last
   */
  private record Reopened(int times, long atNanos) {}

  /**
   * A keeper that does nothing before {@link #start}.
   *
   * @param failed told when a replica can't be opened
   */
  ReplicaKeeper(
      NodeSpec spec,
      GroupRegistry registry,
      GroupCarrier carrier,
      CatalogCalls catalog,
      Repairs repairs,
      Consumer<String> failed) {
    this.spec = spec;
    this.registry = registry;
    this.carrier = carrier;
    this.catalog = catalog;
    this.repairs = repairs;
    this.failed = failed;
    this.thread = RaftNode.timer(spec.id(), "groups");
  }

  void start() {
    started = true;
    var unused =
        thread.scheduleWithFixedDelay(this::look, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
  }

  void close() {
    RaftNode.end(thread, spec.id() + "-groups");
  }

  /** This node's replica of the catalog has applied a change. */
  void changed(Topic topic) {
    latest.put(topic.name(), topic);
    open.add(topic.name());
    if (!started) {
      return;
    }
    try {
      thread.execute(this::look);
    } catch (RejectedExecutionException e) {
      // Closing: nothing is opened or deleted any more.
    }
  }

  /** Where a partition lies as far as this node has heard; null when it has not heard of it. */
  @Nullable Row row(GroupEntry entry) {
    Topic topic = latest.get(entry.topic());
    return topic == null ? null : topic.rows().get(entry.partition());
  }

  /**
   * Whether it is a fault that a group of this node has ended. One that was dropped from the voters
   * ends by itself, and is opened anew if it is wanted again meanwhile.
   */
  boolean isFaultToEnd(GroupEntry entry) {
    Row row = entry.isCatalog() ? null : row(entry);
    if (entry.isCatalog()) {
      return !carrier.endedAsNonVoter(entry) && carrier.hasEnded(entry);
    }
    return carrier.isGivenUp(entry) && (row == null || row.target().contains(spec.id()));
  }

  /**
   * Whether a group that has ended is to be opened anew; gives up one that ends again and again.
   */
  private boolean mayReopen(GroupEntry entry) {
    if (carrier.isGivenUp(entry)) {
      return false;
    }
    if (carrier.endedAsNonVoter(entry)) {
      return true;
    }
    long nowNanos = System.nanoTime();
    Reopened last = reopened.get(entry.name());
    boolean ranForLong = last == null || nowNanos - last.atNanos() > LONG_NANOS;
    int times = last == null || ranForLong ? 1 : last.times() + 1;
    reopened.put(entry.name(), new Reopened(times, nowNanos));
    if (times > REOPENED_MAX) {
      carrier.giveUp(entry.id(spec.cluster()));
    }
    return times <= REOPENED_MAX;
  }

  /**
   * Whether it has left the partition for good: the group counts its vote until it is not ready.
   */
  private boolean hasLeft(Row row) {
    return row.replicas().equals(row.target()) && !row.ready().contains(spec.id());
  }

  private void look() {
    for (GroupEntry ended : carrier.ended()) {
      if (!ended.isCatalog() && !carrier.isGivenUp(ended)) {
        open.add(ended.topic());
      }
    }
    for (String name : List.copyOf(open)) {
      open.remove(name); // First: a change that comes meanwhile is looked at again.
      Topic topic = latest.get(name);
      try {
        if (topic != null && isActionDue(topic) && !keep(name)) {
          open.add(name);
        }
      } catch (StartException e) {
        failed.accept(String.valueOf(e.getMessage()));
      } catch (RuntimeException e) { // Uncaught, it would silently cancel this periodic task.
        failed.accept("can't maintain the replicas of " + name + ": " + e + "; restart the node");
      }
    }
    latest.values().forEach(this::reportLost);
  }

  /** A group without a leader has nobody else to report that its repair is stuck. */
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
      boolean runs = entry != null && entry.created() && !carrier.hasEnded(entry);
      boolean due =
          row.target().contains(spec.id())
              ? !runs || !row.ready().contains(spec.id())
              : entry != null && (hasLeft(row) || carrier.endedAsNonVoter(entry));
      if (due) {
        return true;
      }
    }
    return false;
  }

  /** Acts on what the catalog's leader says; false when it must be tried again. */
  private boolean keep(String name) throws StartException {
    Optional<Topic> found = catalog.find(name);
    Optional<Topic> topic = found.isEmpty() ? found : announce(found.get());
    if (topic.isEmpty()) {
      return false;
    }
    boolean done = true;
    FirstElections elections = new FirstElections();
    for (int partition = 0; partition < topic.get().partitions(); partition++) {
      GroupEntry before = registry.find(GroupEntry.name(name, partition));
      done &= keep(topic.get(), partition, topic.get().rows().get(partition));
      if (before != null && !before.created()) {
        carrier.division(before).ifPresent(opened -> elections.awaitRoom(opened.getInfo()));
      }
    }
    return done;
  }

  /**
   * Takes the first two steps of {@link #beginAsVoter} for all new partitions of a topic together.
   * Planning them all first also sizes their segments for the final number of groups.
   *
   * @return the topic as it is then; empty when the catalog did not answer
   */
  private Optional<Topic> announce(Topic topic) throws StartException {
    NodeId self = spec.id();
    List<GroupEntry> entries = new ArrayList<>();
    List<ChangeRow> changes = new ArrayList<>();
    for (int partition = 0; partition < topic.partitions(); partition++) {
      Row row = topic.rows().get(partition);
      if (row.generation() == 0
          && row.target().contains(self)
          && !row.ready().contains(self)
          && !row.lost().contains(self)
          && !registry.contains(GroupEntry.name(topic.name(), partition))) {
        entries.add(GroupEntry.partition(topic.name(), partition, row.replicas()));
        changes.add(new ChangeRow(ChangeRow.Kind.READY, topic.name(), partition, 0, List.of(self)));
      }
    }
    carrier.planFirstVoters(entries);
    Optional<Topic> after = Optional.of(topic);
    for (int from = 0; from < changes.size() && after.isPresent(); from += CHANGES_IN_FLIGHT) {
      int to = Math.min(changes.size(), from + CHANGES_IN_FLIGHT);
      after = catalog.changeAll(changes.subList(from, to));
    }
    return after;
  }

  private boolean keep(Topic topic, int partition, Row row) throws StartException {
    NodeId self = spec.id();
    GroupEntry entry = registry.find(GroupEntry.name(topic.name(), partition));
    if (!row.target().contains(self)) {
      if (entry != null && hasLeft(row)) {
        carrier.delete(entry);
      } else if (entry != null && carrier.endedAsNonVoter(entry)) {
        carrier.open(entry);
      }
      return true;
    }
    if (row.lost().contains(self)) {
      return true; // Until the group has dropped it from its voters.
    }
    if (entry == null && row.ready().contains(self)) {
      return say(ChangeRow.Kind.LOST, topic, partition, row);
    }
    if (entry != null
        && entry.created()
        && row.ready().contains(self)
        && (!carrier.hasEnded(entry) || !mayReopen(entry))) {
      return true;
    }
    if (row.generation() == 0) {
      return beginAsVoter(topic, partition, row, entry);
    }
    return beginAsNewcomer(topic, partition, row, entry);
  }

  /** The group's first voters: said before it is done, so that a loss is known for one. */
  private boolean beginAsVoter(Topic topic, int partition, Row row, @Nullable GroupEntry known)
      throws StartException {
    GroupEntry entry = known;
    if (entry == null) {
      entry = GroupEntry.partition(topic.name(), partition, row.replicas());
      carrier.plan(entry);
    }
    if (!row.ready().contains(spec.id()) && !say(ChangeRow.Kind.READY, topic, partition, row)) {
      return false;
    }
    carrier.open(entry);
    return true;
  }

  /** A replica of no vote: it gets the log, and its vote from the group's leader. */
  private boolean beginAsNewcomer(Topic topic, int partition, Row row, @Nullable GroupEntry known)
      throws StartException {
    GroupEntry entry = known;
    if (entry == null) {
      List<NodeId> others = row.shown().stream().filter(n -> !n.equals(spec.id())).toList();
      entry = GroupEntry.partition(topic.name(), partition, others);
      carrier.plan(entry);
    }
    carrier.open(entry);
    return row.ready().contains(spec.id()) || say(ChangeRow.Kind.READY, topic, partition, row);
  }

  private boolean say(ChangeRow.Kind kind, Topic topic, int partition, Row row) {
    NodeId self = spec.id();
    Optional<Topic> after =
        catalog.change(
            new ChangeRow(kind, topic.name(), partition, row.generation(), List.of(self)));
    return after.isPresent()
        && after.get().rows().get(partition).ready().contains(self)
            == (kind == ChangeRow.Kind.READY);
  }
}
