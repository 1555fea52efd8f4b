package io.rvi.bench.trial;

import io.rvi.bench.analysis.Groups;
import io.rvi.bench.host.Host;
import io.rvi.bench.host.LocalHost;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.remote.Fleet;
import io.rvi.spi.Settings;
import io.rvi.spi.server.ServerBackend;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which clusters and baselines fit into memory together.
 *
 * @param kernels the kernel of each host, which identifies its machine and gives that machine's
 *     memory size. A cluster's nodes are assigned to the hosts round robin.
 * @param ownHeapBytes the size of this JVM's heap, which all embedded nodes share
 */
public record MemoryBudget(List<Host.Kernel> kernels, long ownHeapBytes) {
  /** The off-heap memory of a JVM. */
  public static final long BESIDE_HEAP_BYTES = 200L << 20;

  /**
   * The share of a machine's memory that clusters may use. The rest is for the client, the page
   * cache and the system.
   */
  private static final double USABLE_SHARE = 0.8;

  private static final long SERVICE_BYTES = 300L << 20;
  private static final long BASELINE_NODE_BYTES = 64L << 20;

  private static final Logger LOG = LoggerFactory.getLogger(MemoryBudget.class);

  /**
   * The memory that a cluster or baseline needs.
   *
   * @param serviceBytes the memory of ZooKeeper or the controllers, counted on the first machine
   */
  public record Need(int nodes, long nodeBytes, long serviceBytes, boolean isEmbedded) {
    /** The memory that a cell's cluster needs. */
    public static Need of(ClusterSpec spec, Cell cell) {
      if (spec.topology() == Topology.EMBEDDED) {
        return new Need(spec.nodes(), JvmSpec.EMBEDDED_NODE_BYTES, 0, true);
      }
      // A shared JVM's heap is that of all these nodes together.
      int heapMiB = spec.jvm().heapMiB() / (spec.topology() == Topology.SHARED ? spec.nodes() : 1);
      boolean hasService = cell.declaration().zooKeeper() || cell.has(Cell.Trait.CONTROLLERS);
      return new Need(
          spec.nodes(),
          ownEstimate(cell).orElse(((long) heapMiB << 20) + BESIDE_HEAP_BYTES),
          hasService ? SERVICE_BYTES * spec.services().zooKeeperServers() : 0,
          false);
    }

    /**
     * Returns the backend's estimate of one node's memory. Only backends whose memory is not
     * bounded by the heap size give one.
     */
    public static OptionalLong ownEstimate(Cell cell) {
      return Lab.backend(cell.backend()) instanceof ServerBackend backend
          ? backend.memoryBytes(
              Settings.resolve(backend.settings(), cell.settings()), cell.recordBytes())
          : OptionalLong.empty();
    }

    /** The memory that a baseline needs. */
    public static Need ofBaseline(int nodes) {
      return new Need(nodes, BASELINE_NODE_BYTES, 0, false);
    }
  }

  /** Returns the budget for the fleet's hosts, or for this machine if the fleet has no hosts. */
  public static MemoryBudget of(Fleet fleet) {
    List<Host.Kernel> hosts =
        fleet.hosts().stream().map(host -> host.place().host().kernel()).toList();
    return new MemoryBudget(
        hosts.isEmpty() ? List.of(new LocalHost().kernel()) : hosts,
        Runtime.getRuntime().maxMemory());
  }

  /**
   * Splits items into sets that each fit into memory, keeping their order.
   *
   * @param partings the keys to split by. A set that is too large is split by the first key. Any
   *     part that is still too large is split by the next key, and finally into single items.
   */
  public <T> List<List<T>> split(
      List<T> items, Function<T, Need> need, List<Function<T, ?>> partings) {
    List<List<T>> sets = parts(items, need, partings);
    if (sets.size() > 1) {
      LOG.warn(
          "memory is short, so clusters run in {} sets, one after another; lower nodeHeap or replicas to pair them all",
          sets.size());
    }
    return sets;
  }

  private <T> List<List<T>> parts(
      List<T> items, Function<T, Need> need, List<Function<T, ?>> partings) {
    if (fit(items.stream().map(need).toList())) {
      return List.of(items);
    }
    if (partings.isEmpty()) {
      return items.stream().map(List::of).toList();
    }
    return Groups.by(items, partings.get(0)).stream()
        .flatMap(part -> parts(part, need, partings.subList(1, partings.size())).stream())
        .toList();
  }

  /** Whether these clusters and baselines fit into memory at the same time. */
  public boolean fit(List<Need> needs) {
    long heapBytes =
        needs.stream()
            .filter(Need::isEmbedded)
            .mapToLong(one -> one.nodes() * one.nodeBytes())
            .sum();
    return heapBytes <= ownHeapBytes
        && memoryNeeded(needs).entrySet().stream()
            .allMatch(one -> one.getValue() <= one.getKey().memoryBytes());
  }

  /**
   * Returns the memory that each machine needs to run these clusters and baselines at the same
   * time.
   */
  public Map<Host.Kernel, Long> memoryNeeded(List<Need> needs) {
    Map<Host.Kernel, Long> used = new HashMap<>();
    for (Need need : needs) {
      if (need.isEmbedded()) {
        continue;
      }
      used.merge(kernels.get(0), need.serviceBytes(), Long::sum);
      for (int node = 0; node < need.nodes(); node++) {
        used.merge(kernels.get(node % kernels.size()), need.nodeBytes(), Long::sum);
      }
    }
    used.replaceAll((kernel, bytes) -> (long) Math.ceil(bytes / USABLE_SHARE));
    return used;
  }
}
