package io.rvi.raft.node;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Everything that has failed on a node since it started. The status reports all of it, so that the
 * operator can apply all remedies before a single restart. Thread-safe.
 */
final class Failures {
  /**
   * The maximum number of causes in the status, because a node can hold thousands of replicas. The
   * node's log lists every failure.
   */
  private static final int CAUSES_SHOWN_MAX = 5;

  private static final int REPLICAS_SHOWN_MAX = 20;

  /**
   * Maps each cause to the replicas that it has stopped. The causes are in order of first
   * occurrence.
   */
  private final Map<String, Set<String>> replicasByCause = new LinkedHashMap<>();

  /** Records a failure that is not tied to a particular replica. */
  synchronized void add(String cause) {
    replicasByCause.putIfAbsent(cause, new TreeSet<>());
  }

  /** Records that a replica has stopped. Replicas with the same cause share one sentence. */
  synchronized void addStopped(String replica, String cause) {
    replicasByCause.computeIfAbsent(cause, first -> new TreeSet<>()).add(replica);
  }

  synchronized boolean isEmpty() {
    return replicasByCause.isEmpty();
  }

  synchronized String summary() {
    String shown =
        replicasByCause.entrySet().stream()
            .limit(CAUSES_SHOWN_MAX)
            .map(failure -> describe(failure.getValue(), failure.getKey()))
            .collect(Collectors.joining("; "));
    int hidden = replicasByCause.size() - CAUSES_SHOWN_MAX;
    return hidden > 0 ? shown + "; the node's log has " + hidden + " more failures" : shown;
  }

  private static String describe(Set<String> replicas, String cause) {
    if (replicas.isEmpty()) {
      return cause;
    }
    String names = replicas.stream().limit(REPLICAS_SHOWN_MAX).collect(Collectors.joining(", "));
    int hidden = replicas.size() - REPLICAS_SHOWN_MAX;
    return replicas.size() == 1
        ? "the replica of " + names + " has stopped, because " + cause
        : "the replicas of "
            + names
            + (hidden > 0 ? " and " + hidden + " more" : "")
            + " have stopped, because "
            + cause;
  }
}
