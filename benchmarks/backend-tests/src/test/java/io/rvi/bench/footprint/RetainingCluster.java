package io.rvi.bench.footprint;

import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.history.Payloads;
import io.rvi.bench.history.RetentionPolicy;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.trial.Topics;
import java.io.File;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A cluster of node processes with one partition and a size limit on its log. The nodes use the
 * default heap size.
 */
record RetainingCluster(String name, Cluster cluster, ReplicatedLog log) {
  private static final String TOPIC = "retained";
  private static final int IN_FLIGHT = 512;

  /**
   * Starts a cluster, which stops when the lab is closed.
   *
   * @param name {@code BACKEND[,key=value]...}; its settings override {@code defaults}
   */
  static RetainingCluster start(
      Lab lab, String name, int nodes, String retention, Map<String, String> defaults)
      throws Exception {
    String[] words = name.split(",", -1);
    Map<String, String> settings = new HashMap<>(defaults);
    settings.put("flush", "none");
    settings.put(RetentionPolicy.BYTES_KEY, retention);
    for (String word : List.of(words).subList(1, words.length)) {
      String[] parts = word.split("=", 2);
      if (parts.length < 2) {
        throw new IllegalArgumentException(name + ": \"" + word + "\" is not key=value");
      }
      settings.put(parts[0], parts[1]);
    }
    List<String> flags = new ArrayList<>(JvmSpec.DEFAULT.flags());
    // Without this flag, most full collections leave up to 5 % of the old generation as filler
    // objects, which would count as live heap.
    flags.add("-XX:MarkSweepAlwaysCompactCount=1");
    Cluster cluster =
        lab.start(
            ClusterSpec.of(words[0], nodes, Topology.PROCESSES)
                .withSettings(settings)
                .withJvm(new JvmSpec(JvmSpec.DEFAULT.heapMiB(), flags)));
    var client = cluster.connect("producer", Map.of());
    Topics.create(client, TOPIC, nodes);
    return new RetainingCluster(name, cluster, client.open(TOPIC, 0));
  }

  /** Appends records as fast as the cluster takes them. */
  void fill(Payloads payloads, long records) {
    Deque<CompletableFuture<?>> inFlight = new ArrayDeque<>();
    for (long index = 0; index < records; index++) {
      if (inFlight.size() == IN_FLIGHT) {
        inFlight.remove().join();
      }
      inFlight.add(log.append(payloads.stamped(index)));
    }
    inFlight.forEach(CompletableFuture::join);
  }

  /** The size of the largest data directory. */
  long diskBytes() {
    long most = 0;
    for (NodeId node : cluster.nodes()) {
      most = Math.max(most, size(cluster.dataDir(node).toFile()));
    }
    return most;
  }

  /**
   * Returns the total size of a file or directory. Unlike {@code Files.walk}, this tolerates files
   * that are deleted meanwhile.
   */
  private static long size(File file) {
    File[] children = file.listFiles();
    return children == null
        ? file.length()
        : Arrays.stream(children).mapToLong(RetainingCluster::size).sum();
  }

  /** Returns the largest live heap of any node. Each node pauses for a full collection. */
  long liveHeapBytes() throws Exception {
    long most = 0;
    for (NodeId node : cluster.nodes()) {
      most = Math.max(most, NodeProcess.of(cluster, node).liveHeapBytes());
    }
    return most;
  }
}
