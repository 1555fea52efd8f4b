package io.rvi.bench.doctor;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.doctor.PreflightChecks.Grade;
import io.rvi.bench.doctor.PreflightChecks.Result;
import io.rvi.bench.host.Host;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellCluster;
import io.rvi.bench.run.Experiments;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.trial.MemoryBudget;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that there is enough memory for a run. A run requires enough memory for one cluster.
 * Preferably there is also enough for each set of paired clusters, which run at the same time so
 * that they can be compared.
 */
public record MemoryCheck(PlannedRun run) {
  /**
   * The memory that a host needs in addition to its node, for rvi's agent process and for a
   * ZooKeeper server or a controller.
   */
  private static final long BESIDE_NODE_BYTES = 400L << 20;

  /** Checks that the largest cluster fits on one machine. */
  Result local(long totalBytes) {
    Cell largest =
        CellFilter.cells(run.plan()).max(Comparator.comparingLong(this::clusterBytes)).orElse(null);
    long needed = largest == null ? jvmBytes() : clusterBytes(largest);
    String text =
        (totalBytes >> 20)
            + " MiB total, about "
            + (needed >> 20)
            + " MiB needed for the largest cluster";
    if (totalBytes < needed) {
      return new Result("memory", Grade.UNFIT, text + "; lower replicas or " + keys(largest));
    }
    long paired = mostNeeded(machines(1));
    String pairing = ", and " + (paired >> 20) + " MiB to keep each paired set alive together";
    return new Result("memory", Grade.FINE, paired > needed ? text + pairing : text);
  }

  /** Returns the cause and the remedy if a host has too little memory for a node. */
  Optional<String> lackOfHost(long totalBytes) {
    return CellFilter.cells(run.plan())
        .max(Comparator.comparingLong(this::nodeBytes))
        .filter(cell -> totalBytes < nodeBytes(cell) + BESIDE_NODE_BYTES)
        .map(
            cell ->
                "about "
                    + ((nodeBytes(cell) + BESIDE_NODE_BYTES) >> 20)
                    + " MiB of memory are needed, so lower "
                    + keys(cell));
  }

  /**
   * Returns a warning if a set of paired clusters does not fit in memory, or empty if every set
   * fits.
   */
  public Optional<Result> pairing(MemoryBudget memory) {
    List<List<MemoryBudget.Need>> tooLarge =
        pairedSets().stream().filter(set -> !memory.fit(set)).toList();
    if (tooLarge.isEmpty()) {
      return Optional.empty();
    }
    boolean isOwnHeap =
        tooLarge.stream().flatMap(List::stream).anyMatch(MemoryBudget.Need::isEmbedded);
    return Optional.of(
        new Result(
            "pairing",
            Grade.POOR,
            "memory is too short to keep a paired set of clusters alive together"
                + (isOwnHeap
                    ? " in this JVM"
                    : ", which takes a machine of about " + (mostNeeded(memory) >> 20) + " MiB")
                + "; the run will measure them apart, so ratios include the machine's drift; lower "
                + (isOwnHeap ? "" : "nodeHeap or ")
                + "replicas"));
  }

  /**
   * Returns a note that states how much memory each host needs to run paired clusters at the same
   * time, or empty if the run has no paired clusters.
   */
  public Optional<String> neededOfHosts(int hosts) {
    long needed = mostNeeded(machines(hosts));
    return needed == 0
        ? Optional.empty()
        : Optional.of(
            "with less than about "
                + (needed >> 20)
                + " MiB per host, paired clusters may be measured apart; rvi doctor checks that");
  }

  /** Returns a memory budget for {@code count} machines of unknown memory size. */
  private static MemoryBudget machines(int count) {
    return new MemoryBudget(
        IntStream.range(0, count).mapToObj(i -> new Host.Kernel("" + i, 1, 0)).toList(), 0);
  }

  private long mostNeeded(MemoryBudget memory) {
    return pairedSets().stream()
        .flatMap(set -> memory.memoryNeeded(set).values().stream())
        .reduce(0L, Math::max);
  }

  private List<List<MemoryBudget.Need>> pairedSets() {
    return run.trials().stream()
        .flatMap(trial -> Experiments.of(trial).pairedSets(run.plan(), trial, this::spec).stream())
        .filter(set -> set.size() > 1)
        .distinct()
        .toList();
  }

  private ClusterSpec spec(Cell cell) {
    return PlannedRun.tune(run.config(), CellCluster.spec(cell));
  }

  /**
   * Returns the memory that a cluster needs. It includes one extra JVM for ZooKeeper, a controller
   * or the client.
   */
  private long clusterBytes(Cell cell) {
    return jvmBytes()
        + (cell.topology() == Topology.EMBEDDED ? 0 : cell.replicas() * nodeBytes(cell));
  }

  private long nodeBytes(Cell cell) {
    return MemoryBudget.Need.ownEstimate(cell).orElse(jvmBytes());
  }

  private long jvmBytes() {
    return run.config().heapBytes() + MemoryBudget.BESIDE_HEAP_BYTES;
  }

  private static String keys(@Nullable Cell cell) {
    return cell == null || MemoryBudget.Need.ownEstimate(cell).isEmpty()
        ? "nodeHeap"
        : "batchBytes and recordBytes, which decide the memory of " + cell.backend();
  }
}
