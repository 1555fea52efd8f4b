package io.rvi.raft.membership;

import io.rvi.api.NodeId;
import io.rvi.raft.replica.LocalReplicas;
import io.rvi.raft.storage.GroupEntry;
import io.rvi.raft.storage.GroupRegistry;
import io.rvi.raft.wire.ChangeRow;
import io.rvi.raft.wire.Row;
import io.rvi.raft.wire.Topic;
import io.rvi.spi.StartException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Announces this node's new replicas to the catalog, which stores topic metadata. A replica
 * qualifies if this node is one of its group's initial voters and has never held the replica.
 *
 * <p>Such a replica has never voted or acknowledged an entry. It may therefore vote with an empty
 * log and the group's initial configuration, even if the assignment has changed since. The group
 * may need that vote to elect a leader, even if the node is about to leave. A wiped replica never
 * qualifies, because a node reports a replica as ready before opening it, and the catalog remembers
 * that report.
 */
final class FirstVoters {
  /**
   * The maximum number of pipelined catalog changes. Each reply holds the whole topic, and all
   * replies must arrive within one call's timeout.
   */
  private static final int CHANGES_IN_FLIGHT = 32;

  private final NodeId self;
  private final GroupRegistry registry;
  private final LocalReplicas localReplicas;
  private final CatalogCalls catalog;

  FirstVoters(
      NodeId self, GroupRegistry registry, LocalReplicas localReplicas, CatalogCalls catalog) {
    this.self = self;
    this.registry = registry;
    this.localReplicas = localReplicas;
    this.catalog = catalog;
  }

  /**
   * Finds the topic's replicas that this node has never held and for which it is an initial voter.
   * Registers them locally as planned, and reports them to the catalog as ready. All are registered
   * before any is opened, so that segment sizes are computed from the final number of groups.
   *
   * @param topic the topic, freshly read from the catalog's leader
   * @return the resulting topic; empty if the catalog did not respond
   */
  Optional<Topic> announce(Topic topic) throws StartException {
    List<Integer> absent =
        IntStream.range(0, topic.partitions()).filter(i -> isAbsent(topic, i)).boxed().toList();
    // A partition in generation 0 has had no reassignment and no lost replica. It still has its
    // initial assignment, so there is no need to ask the catalog for that assignment.
    boolean unchanged = absent.stream().allMatch(i -> topic.rows().get(i).generation() == 0);
    Optional<Topic> origin = unchanged ? Optional.of(topic) : catalog.origin(topic.name());
    if (origin.isEmpty()) {
      return origin;
    }
    List<GroupEntry> entries = new ArrayList<>();
    List<ChangeRow> changes = new ArrayList<>();
    for (int partition : absent) {
      Row first = origin.get().rows().get(partition);
      if (first.replicas().contains(self) && !first.ready().contains(self)) {
        long generation = topic.rows().get(partition).generation();
        entries.add(GroupEntry.partition(topic.name(), partition, first.replicas()));
        changes.add(
            new ChangeRow(
                ChangeRow.Kind.READY, topic.name(), partition, generation, List.of(self)));
      }
    }
    localReplicas.planFirstVoters(entries);
    Optional<Topic> after = Optional.of(topic);
    for (int from = 0; from < changes.size() && after.isPresent(); from += CHANGES_IN_FLIGHT) {
      int to = Math.min(changes.size(), from + CHANGES_IN_FLIGHT);
      after = catalog.changeAll(changes.subList(from, to));
    }
    return after;
  }

  /**
   * Whether the partition is assigned to this node, but neither the catalog nor the local registry
   * records a replica here.
   */
  private boolean isAbsent(Topic topic, int partition) {
    Row row = topic.rows().get(partition);
    return row.shown().contains(self)
        && !row.ready().contains(self)
        && !row.lost().contains(self)
        && !registry.contains(GroupEntry.name(topic.name(), partition));
  }
}
