package io.rvi.bench.overlap;

import io.rvi.api.NodeId;
import io.rvi.bench.host.Party;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/** One fault of a schedule. */
sealed interface Fault {
  /** A fault that lasts until the schedule heals it. */
  sealed interface Outage extends Fault {
    /**
     * Returns the nodes and links that this outage reserves. No other outage may use them at the
     * same time.
     */
    Set<Set<Party>> resources();

    /**
     * Returns the name of this kind of outage. The campaign's summary uses it to group the times
     * that partitions took to make progress.
     */
    default String kind() {
      return getClass().getSimpleName();
    }
  }

  /** An outage of one process. */
  sealed interface NodeOutage extends Outage {
    NodeId node();

    @Override
    default Set<Set<Party>> resources() {
      // A node refuses to start without ZooKeeper, so the outage also reserves the link between the
      // node and ZooKeeper.
      return Set.of(Set.of(Party.node(node())), Set.of(Party.node(node()), Party.zooKeeper(1)));
    }
  }

  /** An outage that damages what a node has stored. */
  sealed interface StorageFault extends NodeOutage {}

  /** An outage that requires the node's data to be on a loop volume. */
  sealed interface DiskOutage extends NodeOutage {}

  /** SIGKILL, healed by a restart. */
  record Kill(NodeId node) implements NodeOutage {}

  /** A graceful stop, healed by a restart. */
  record Stop(NodeId node) implements NodeOutage {}

  /** SIGKILL, healed by a restart no sooner than {@code seconds} later. */
  record Absence(NodeId node, int seconds) implements NodeOutage {}

  /** The node's disk is full. Healed as the manual describes: by freeing space and restarting. */
  record FullDisk(NodeId node) implements DiskOutage {}

  /** Writes and syncs hang. The node must recover without a restart. */
  record HungDisk(NodeId node) implements DiskOutage {}

  /** SIGKILL and loss of the bytes that were not synced, healed by a restart. */
  record PowerLoss(NodeId node) implements DiskOutage, StorageFault {}

  /** SIGSTOP, healed by SIGCONT. */
  record Pause(NodeId node) implements NodeOutage {}

  /** SIGKILL and loss of the data directory, healed by a restart. */
  record Wipe(NodeId node) implements StorageFault {}

  /**
   * SIGKILL, after which the data directory is restored from its {@link Step.Backup}. Healed by a
   * restart.
   *
   * @param leading whether the node is first made a leader, unless it already is one
   */
  record Rollback(NodeId node, boolean leading) implements StorageFault {}

  /**
   * A flipped bit in an old record of a partition that the node leads. Once the node has given up
   * its leadership, it is taken down for repair. A restart completes the repair.
   *
   * @param seed selects the record and the bit
   */
  record BitFlip(NodeId node, long seed) implements StorageFault {}

  /**
   * Limits the bandwidth from every other node to this node. The same links may be cut at the same
   * time.
   */
  record SlowLinks(NodeId node, int bytesPerSecond) implements Outage {
    @Override
    public Set<Set<Party>> resources() {
      return Set.of();
    }
  }

  /** Cuts every link between two disjoint groups. */
  record Cut(List<Party> from, List<Party> to, Style style) implements Outage {
    /** How the cut appears to the two groups. */
    enum Style {
      SILENT,
      ONE_WAY,
      RESET,
      /**
       * Connections from the first group are refused, but the second group can still connect to the
       * first.
       */
      OUTBOUND_REFUSED
    }

    @Override
    public String kind() {
      return "Cut " + style;
    }

    void forEachPair(BiConsumer<Party, Party> action) {
      from.forEach(source -> to.forEach(target -> action.accept(source, target)));
    }

    @Override
    public Set<Set<Party>> resources() {
      Set<Set<Party>> links = new HashSet<>();
      forEachPair((source, target) -> links.add(Set.of(source, target)));
      return links;
    }
  }

  /** Transfers leadership to the follower with the given index. */
  record Transfer(int partition, int follower) implements Fault {}

  /** Moves the replica with the given index to the node that has no replica of the partition. */
  record Reassign(int partition, int replica) implements Fault {}
}
