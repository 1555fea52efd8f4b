package io.rvi.raft.wire;

import io.rvi.api.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/** Maps nodes, catalogs and partitions to Ratis's peer and group ids. */
public final class Names {
  private Names() {}

  /** Returns the id of the Raft group that stores the named cluster's topics. */
  public static RaftGroupId catalog(String cluster) {
    return group("catalog/" + cluster);
  }

  /** Returns the id of a partition's Raft group in the named cluster. */
  public static RaftGroupId partition(String cluster, String topic, int partition) {
    return group("partition/" + cluster + "/" + topic + "/" + partition);
  }

  /** Returns a node's Ratis peer id. */
  public static RaftPeerId peer(NodeId node) {
    return RaftPeerId.valueOf(node.toString());
  }

  /** The inverse of {@link #peer}. */
  public static NodeId node(RaftPeerId peer) {
    return new NodeId(Integer.parseInt(peer.toString().substring(1)));
  }

  /** Converts Ratis peers to node ids. The id of each peer must have come from {@link #peer}. */
  public static Set<NodeId> nodes(Collection<RaftPeer> peers) {
    return peers.stream().map(peer -> node(peer.getId())).collect(Collectors.toSet());
  }

  private static RaftGroupId group(String name) {
    return RaftGroupId.valueOf(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)));
  }
}
