package io.rvi.bench.run;

import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Workload;
import io.rvi.bench.run.PlannedLoad.Phase;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Settings;
import java.util.List;
import java.util.Locale;

/**
 * Estimates the most heap that a load can need, for backends that keep their log index on the heap.
 *
 * <p>{@code doctor}, {@code run} and {@code plan} warn if the log would outgrow the disk, or if its
 * entries could take more than two thirds of the heap.
 */
public record LogHeap(PlannedLoad load, Workload.Layout layout, Settings settings) {
  /**
   * The requests a second that a closed loop makes on cold JVMs. Over the estimated warm-up of
   * three Raft nodes, this gives 90,000. No warm-up in the published bundles made more than 80,000.
   */
  private static final double COLD_REQUESTS_PER_SECOND = 500;

  /** The same on warm JVMs, which assumes that a request takes 0.2 ms. */
  private static final double WARM_REQUESTS_PER_SECOND = 5_000;

  /** The heap that a node with empty logs needs. */
  private static final long RESERVED_BYTES = 16 << 20;

  /**
   * The usable share of the heap. It is the share that the old generation takes, because all
   * long-lived objects end up there.
   */
  private static final double USABLE_HEAP_SHARE = 2.0 / 3;

  /**
   * Returns the heap in bytes that the JVM with the most log entries needs, or 0 if the backend
   * keeps no entries on the heap.
   */
  public double bytes() {
    return bytesPerEntry() == 0
        ? 0
        : RESERVED_BYTES + entries() * bytesPerEntry() / USABLE_HEAP_SHARE;
  }

  /**
   * Returns the warning that the load may not fit in the heap. It offers {@code remedy} as an
   * alternative to lowering the load.
   */
  public String warning(String remedy) {
    return String.format(
        Locale.ROOT,
        "%s may exhaust the heap: it keeps an index of its log entries there, and %s, so up to"
            + " %,d entries need %s of %d MiB; %s%s, or lower %s",
        load.backend(),
        log().cause(),
        Math.round(entries()),
        load.isEmbedded() ? "a heap in this JVM" : "a nodeHeap",
        (long) Math.ceil(bytes() / (1 << 20)),
        log().remedy(),
        remedy,
        load.keys());
  }

  /**
   * Returns the number of log entries in the JVM that has the most. If the nodes are embedded, one
   * JVM holds all replicas. Otherwise the fullest JVM holds one replica for each cell of the load.
   */
  private double entries() {
    double perReplica = log().peak(this::entriesPerSecond) + unpacedEntries();
    return perReplica * (load.isEmbedded() ? load.replicas() : load.cells().size());
  }

  /**
   * Returns the most entries that a phase can make in a second. An append that is due by itself can
   * become an entry of its own. Appends that are due together fill each client's requests in
   * flight, and the rest of them then share as few further requests as they fit in.
   */
  private double entriesPerSecond(Phase phase) {
    int recordsPerBatch =
        Math.max(1, settings.get(CommonSettings.BATCH_BYTES) / load.cells().get(0).recordBytes());
    double requests =
        (settings.get(CommonSettings.IN_FLIGHT) + 1.0) * layout.producers() * layout.partitions();
    double perGroup =
        Math.min(phase.group(), requests + Math.floorDiv(phase.group(), recordsPerBatch));
    return phase.ratePerSecond() / phase.group() * perGroup;
  }

  private double unpacedEntries() {
    List<Phase> requests =
        List.of(
            new Phase(COLD_REQUESTS_PER_SECOND, 1, load.unpaced().coldSeconds()),
            new Phase(WARM_REQUESTS_PER_SECOND, 1, load.unpaced().warmSeconds()));
    return log().peak(requests, Phase::ratePerSecond);
  }

  /** The retained part of the log. */
  public RetainedLog log() {
    return new RetainedLog(load, layout.partitions(), settings);
  }

  private int bytesPerEntry() {
    return Lab.backend(load.backend()).heapBytesPerEntry();
  }
}
