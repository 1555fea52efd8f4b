package io.rvi.bench.trial;

import io.rvi.api.NodeId;
import io.rvi.bench.fault.FaultEvidence;
import io.rvi.bench.fault.Health;
import io.rvi.bench.fault.Injected;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.spi.StartException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Cluster operations that trials use between faults. They assume topics with one partition. */
public final class Clusters {
  private Clusters() {}

  /** Waits until all replicas are in sync; {@code when} completes the error message. */
  public static void awaitCaughtUp(Cluster cluster, String topic, Duration max, String when)
      throws TrialException {
    String complaint = new Health(cluster, topic).await(max).orElse("");
    if (!complaint.isEmpty()) {
      throw new TrialException("replicas did not catch up " + when + ": " + complaint, null);
    }
  }

  /** Returns the leader, followed by its followers in random order. */
  public static List<NodeId> leaderFirst(Cluster cluster, String topic, Random random)
      throws TrialException {
    NodeId leader =
        cluster
            .leader(topic, 0)
            .orElseThrow(() -> new TrialException("no leader of " + topic, null));
    List<NodeId> nodes = new ArrayList<>(cluster.nodes());
    nodes.remove(leader);
    Collections.shuffle(nodes, random);
    nodes.add(0, leader);
    return nodes;
  }

  /** Returns the evidence that a fault took effect, and fails the trial if there is none. */
  public static String evidence(Injected fault) throws TrialException {
    FaultEvidence proof = fault.landed();
    if (!proof.landed()) {
      throw new TrialException(fault.what() + " did not take effect: " + proof.evidence(), null);
    }
    return proof.evidence();
  }

  /** Starts nodes concurrently, because some protocols serve only once a majority is up. */
  public static void start(Cluster cluster, List<NodeId> nodes)
      throws StartException, InterruptedException {
    ExecutorService starters = Executors.newCachedThreadPool();
    try {
      List<Future<?>> starts = new ArrayList<>();
      for (NodeId node : nodes) {
        starts.add(
            starters.submit(
                () -> {
                  cluster.start(node);
                  return node;
                }));
      }
      for (Future<?> start : starts) {
        start.get();
      }
    } catch (ExecutionException e) {
      if (e.getCause() instanceof StartException cause) {
        throw cause;
      }
      throw new IllegalStateException("a node could not be restarted", e.getCause());
    } finally {
      starters.shutdownNow();
    }
  }
}
