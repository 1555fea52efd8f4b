package io.rvi.isr.coordination;

import io.rvi.api.NodeId;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a node needs to join its cluster in ZooKeeper.
 *
 * @param connectString the ensemble's addresses; the node connects to no others
 * @param clusterId the cluster id in the data directory, or null if the directory is new
 * @param storageId the id of the node's storage, which this process has locked
 * @param sessionTimeout the session timeout to request; the node refuses to join if ZooKeeper
 *     grants a longer one
 * @param startTimeout how long connecting and registering may take
 */
public record CoordinationSpec(
    String connectString,
    String cluster,
    @Nullable UUID clusterId,
    NodeId node,
    UUID storageId,
    Duration sessionTimeout,
    Duration startTimeout) {
  public CoordinationSpec {
    Objects.requireNonNull(connectString, "connectString");
    Duration least = Duration.ofMillis(1);
    if (sessionTimeout.compareTo(least) < 0 || startTimeout.compareTo(least) < 0) {
      throw new IllegalArgumentException(
          "timeouts are 1 ms or more, not " + sessionTimeout + " and " + startTimeout);
    }
  }
}
