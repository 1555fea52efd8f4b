package io.rvi.raft.client;

import io.rvi.api.NodeId;

/**
 * A node that reported itself as a group's leader, ready to serve requests.
 *
 * @param highWatermark the leader's high watermark at the time of that report
 */
record Leader(NodeId node, long term, long highWatermark) {
  boolean isSameAs(Leader other) {
    return node.equals(other.node) && term == other.term;
  }
}
