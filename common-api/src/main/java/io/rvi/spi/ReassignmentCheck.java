package io.rvi.spi;

import io.rvi.api.NodeId;
import java.util.Collection;
import java.util.List;

/** Validates the target of a reassignment request in the same way for every backend. */
public final class ReassignmentCheck {
  private ReassignmentCheck() {}

  /**
   * Checks the target before the request is submitted.
   *
   * @param partition the partition's name, for the message
   * @param replicas the target nodes
   * @param nodes all nodes of the cluster
   * @return a one-line error message, or an empty string if the target is valid
   */
  public static String complaint(
      String partition, List<NodeId> replicas, Collection<NodeId> nodes) {
    String prefix = "replicas " + replicas + " of " + partition + ": ";
    List<NodeId> known = nodes.stream().sorted().toList();
    if (replicas.isEmpty()) {
      return prefix + "name 1 node or more of " + known;
    }
    for (NodeId node : replicas) {
      if (!nodes.contains(node)) {
        return prefix + node + " is not a node of the cluster, which has " + known;
      }
      if (replicas.indexOf(node) != replicas.lastIndexOf(node)) {
        return prefix + node + " is listed more than once; name each node once";
      }
    }
    return "";
  }
}
