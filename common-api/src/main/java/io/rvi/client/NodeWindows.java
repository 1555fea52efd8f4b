package io.rvi.client;

import io.rvi.api.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntSupplier;

/** Tracks what all of a client's partitions together have in flight to each node. */
final class NodeWindows {
  /**
   * A client with at most this many partitions is never limited by {@link NodeTurns}. Such a client
   * cannot keep enough threads busy to overload a node.
   */
  private static final int PARTITIONS_FREE = 24;

  /** The longest queuing delay that is no overload is the detection time divided by this value. */
  private static final int DELAYS_PER_DETECTION = 32;

  private final Map<NodeId, Node> nodes = new HashMap<>();
  private final ClientSettings settings;
  private final IntSupplier partitions;

  NodeWindows(ClientSettings settings, IntSupplier partitions) {
    this.settings = settings;
    this.partitions = partitions;
  }

  private final class Node {
    final NodeTurns turns =
        new NodeTurns(
            Duration.ofNanos(settings.detectionNanos() / DELAYS_PER_DETECTION),
            () -> partitions.getAsInt() > PARTITIONS_FREE);
    int batches;
  }

  /** One partition's part of the load on its leader. */
  final class Share {
    final NodeId leader;
    final NodeTurns.Turn turn;
    private final Node node;
    private int own;

    /** {@code onTurn} runs when the partition, after waiting, is granted its turn to send. */
    Share(NodeId leader, Runnable onTurn) {
      this.leader = leader;
      this.node = nodes.computeIfAbsent(leader, unused -> new Node());
      this.turn = node.turns.new Turn(onTurn);
    }

    void setInFlight(int batches) {
      node.batches += batches - own;
      own = batches;
    }

    /**
     * Whether other partitions keep the node busy. Pipelining small batches to such a node would
     * only add the cost of more requests.
     */
    boolean isCrowded() {
      return node.batches - own >= settings.inFlight();
    }

    void acknowledged(long sentNanos, long nowNanos) {
      node.turns.responded(sentNanos, nowNanos);
    }

    void leave() {
      setInFlight(0);
      turn.release();
    }
  }
}
