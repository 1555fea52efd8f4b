package io.rvi.bench.lab;

import io.rvi.api.NodeId;
import io.rvi.bench.os.LabException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Tracks JIT compilation time in a cluster's nodes and in this JVM, which runs its clients. */
public final class CompilationWatch {
  private final Cluster cluster;
  private final Map<String, Long> totalsMs = new HashMap<>();

  /** Starts watching a cluster. All of its nodes must be running. */
  public CompilationWatch(Cluster cluster) {
    this.cluster = cluster;
    var unused = nextMs();
  }

  /**
   * Returns the compilation time since the previous call, for the JVM that spent the most time
   * compiling.
   *
   * @throws LabException if a node does not respond
   */
  public long nextMs() {
    long most = advance("client", ownTotalMs());
    for (NodeId node : NodeHosts.onePerProcess(cluster, cluster.nodes())) {
      Optional<String> totalMs = cluster.slot(node).running().askJvm(ServerLine.COMPILATION);
      if (totalMs.isPresent()) {
        most = Math.max(most, advance(node.toString(), Long.parseLong(totalMs.get())));
      }
    }
    return most;
  }

  private long advance(String jvm, long totalMs) {
    Long before = totalsMs.put(jvm, totalMs);
    return before == null ? 0 : totalMs - before;
  }

  /** Returns this JVM's total compilation time, or 0 if it has no JIT compiler. */
  static long ownTotalMs() {
    CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
    return compiler == null ? 0 : compiler.getTotalCompilationTime();
  }
}
