package io.rvi.bench.trial;

import io.rvi.api.NodeId;
import io.rvi.bench.bundle.Timeline.Events;
import io.rvi.bench.finding.JvmPauses;
import io.rvi.bench.host.Host;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.CompilationWatch;
import io.rvi.bench.lab.NodeHosts;
import io.rvi.bench.lab.PauseLog;
import io.rvi.bench.os.LabException;
import io.rvi.bench.os.PageCache;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Observes JVM pauses, compilation and write-back, from the moment at which it is created. */
final class EventWatch {
  private static final int READ_BYTES_MAX = 1 << 20;
  private static final long NS_PER_MS = 1_000_000;

  private final Cluster cluster;
  private final Map<NodeId, Long> logOffsets = new TreeMap<>();
  private final CompilationWatch compilation;
  private long collectorMs = collectorMs();
  private Optional<PageCache> cache;

  /** Starts to watch a cluster, of which the given nodes have pause logs. */
  EventWatch(Cluster cluster, Collection<NodeId> jvms) throws IOException {
    this.cluster = cluster;
    this.compilation = new CompilationWatch(cluster);
    this.cache = pageCache();
    for (NodeId node : jvms) {
      logOffsets.put(node, NodeHosts.of(cluster, node).size(PauseLog.of(cluster, node)));
    }
  }

  /** The time that this JVM has spent in garbage collections. */
  public static long collectorMs() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToLong(GarbageCollectorMXBean::getCollectionTime)
        .filter(ms -> ms > 0)
        .sum();
  }

  /** Returns what has happened since the previous call. */
  public Events next() throws IOException {
    List<JvmPauses> pauses = new ArrayList<>();
    long ownNs = (collectorMs() - collectorMs) * NS_PER_MS;
    collectorMs += ownNs / NS_PER_MS;
    pauses.add(new JvmPauses(JvmPauses.HARNESS, ownNs, ownNs, ownNs));
    for (Map.Entry<NodeId, Long> log : logOffsets.entrySet()) {
      pauses.add(JvmPauses.of(NodeHosts.processName(cluster, log.getKey()), newLines(log)));
    }
    pauses.removeIf(one -> one.stoppedNs() == 0);
    Optional<PageCache> before = cache;
    cache = pageCache();
    Optional<Long> burst = before.flatMap(one -> cache.map(now -> now.burstBytesSince(one)));
    return new Events(pauses, compiledMs(), burst.orElse(null));
  }

  private long compiledMs() {
    try {
      return compilation.nextMs();
    } catch (LabException | IllegalStateException e) {
      // The load's own checks report a node that was lost, and name the cause.
      return 0;
    }
  }

  private Optional<PageCache> pageCache() throws IOException {
    return cluster.spec().topology().isRemote() ? Optional.empty() : PageCache.now();
  }

  private String newLines(Map.Entry<NodeId, Long> offset) throws IOException {
    Host host = NodeHosts.of(cluster, offset.getKey());
    Path log = PauseLog.of(cluster, offset.getKey());
    long size = host.size(log);
    // A JVM starts a new file when its log has grown to 20 MiB.
    long from = size < offset.getValue() ? 0 : Math.max(0, offset.getValue());
    String text =
        size <= from
            ? ""
            : new String(host.read(log, from, READ_BYTES_MAX), StandardCharsets.ISO_8859_1);
    int whole = text.lastIndexOf('\n') + 1;
    offset.setValue(from + whole);
    return text.substring(0, whole);
  }
}
