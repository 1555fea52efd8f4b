package io.rvi.isr.coordination;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.testkit.LocalZooKeeper;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads a cluster's current state directly from ZooKeeper, regardless of what its nodes know. */
public final class StoredCluster {
  private final LocalZooKeeper zooKeeper;
  private final Paths paths;

  /** Creates a view of the named cluster. */
  public StoredCluster(LocalZooKeeper zooKeeper, String cluster) {
    this.zooKeeper = zooKeeper;
    this.paths = new Paths(cluster);
  }

  /** Returns the registered nodes. */
  public List<Member> live() {
    List<Member> live = new ArrayList<>();
    for (String id : zooKeeper.childrenOf(paths.nodes())) {
      ZNode node = read(paths.nodes() + "/" + id);
      if (node != null) {
        live.add(StateText.liveNode(node));
      }
    }
    return live;
  }

  /** The in-sync set of a partition; empty when there is no such partition. */
  public List<Member> inSync(UUID topicId, int partition) {
    for (String topic : zooKeeper.childrenOf(paths.topics())) {
      ZNode node = read(paths.partition(topic, partition));
      PartitionState state = node == null ? null : StateText.state(node).state();
      if (state != null && state.topicId().equals(topicId)) {
        return state.isr();
      }
    }
    return List.of();
  }

  /** Returns the committed offsets that a node has reported for its logs. */
  public List<Long> reportedCommits(NodeId node) {
    ZNode report = read(paths.committed() + node.value());
    return report == null
        ? List.of()
        : CommitReports.read(report).values().stream().map(OffsetAndEpoch::offset).toList();
  }

  private @Nullable ZNode read(String path) {
    return zooKeeper.read(path, (data, stat) -> ZNode.of(path, data, stat));
  }
}
