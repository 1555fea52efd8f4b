package io.rvi.bench.fault;

import io.rvi.api.NodeId;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.NoTarget;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.StartException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The context in which a fault selects its targets.
 *
 * @param partition the partition that defines the leader and the followers
 * @param random the generator that chooses among equally eligible nodes
 */
public record FaultContext(Cluster cluster, String topic, int partition, RandomGenerator random) {
  private static final long LEADER_WAIT_MS = 10_000;
  private static final long POLL_MS = 50;

  /** The running nodes, in the order of their ids. */
  public List<NodeId> running() {
    return cluster.nodes().stream()
        .filter(node -> cluster.status(node).state() != NodeStatus.State.STOPPED)
        .toList();
  }

  /**
   * Returns the leader, waiting for an election if necessary.
   *
   * @throws io.rvi.bench.os.LabException if none appears within seconds
   */
  NodeId leader() {
    return waitFor("leader of " + topic + "-" + partition, () -> cluster.leader(topic, partition));
  }

  /**
   * Returns the controller, waiting for an election if necessary.
   *
   * @throws io.rvi.bench.os.LabException if none appears within seconds, or the backend has no
   *     controller
   */
  NodeId controller() {
    return waitFor(
        "controller",
        () -> {
          if (cluster.zooKeeper().isEmpty()) {
            throw NoTarget.exception("backend " + cluster.spec().backend() + " has no controller");
          }
          try {
            return cluster.zooKeeper().get().controller();
          } catch (StartException e) {
            throw NoTarget.exception("cannot ask for the controller: " + e.getMessage(), e);
          }
        });
  }

  /**
   * Picks nodes at random.
   *
   * @throws io.rvi.bench.os.LabException if there are too few candidates
   */
  List<NodeId> pick(List<NodeId> candidates, int count) {
    if (candidates.size() < count) {
      throw NoTarget.exception(
          "cannot aim at " + count + " of " + candidates.size() + " nodes: " + candidates);
    }
    List<NodeId> left = new ArrayList<>(candidates);
    List<NodeId> picked = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      picked.add(left.remove(random.nextInt(left.size())));
    }
    return picked;
  }

  private static NodeId waitFor(String what, Question question) {
    long deadline = System.nanoTime() + LEADER_WAIT_MS * 1_000_000;
    while (deadline - System.nanoTime() > 0) {
      Optional<NodeId> found = question.ask();
      if (found.isPresent()) {
        return found.get();
      }
      PollDelay.millis(POLL_MS);
    }
    throw NoTarget.exception("no " + what + " to aim at for " + LEADER_WAIT_MS + " ms");
  }

  /** A lookup that may have no result yet. */
  private interface Question {
    Optional<NodeId> ask();
  }
}
