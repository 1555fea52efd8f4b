package io.rvi.bench.internal.engine;

import io.rvi.bench.experiment.Workload;
import io.rvi.bench.lab.Lab;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Settings;
import java.util.Locale;

/**
 * Estimates the heap needed during a load, for backends that keep their log index on the heap.
 *
 * <p>{@code doctor}, {@code run} and {@code plan} warn if the log would outgrow the disk, or if its
 * entries would take more than two thirds of the heap.
 */
public record LogHeap(PlannedLoad load, Workload.Layout layout, Settings settings) {
  /**
   * The approximate batch rate that one client reaches for one partition on two cores. Higher
   * append rates make the batches larger instead.
   */
  public static final double BATCHES_PER_SECOND_MAX = 1_000;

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
    return entries() * bytesPerEntry() / USABLE_HEAP_SHARE;
  }

  /**
   * Returns the warning that the load does not fit in the heap. It offers {@code remedy} as an
   * alternative to lowering the load.
   */
  public String warning(String remedy) {
    return String.format(
        Locale.ROOT,
        "%s would exhaust the heap: it keeps up to %d bytes for each log entry, and %s, so about"
            + " %,d entries need %s of %d MiB; %s%s, or lower %s",
        load.backend(),
        bytesPerEntry(),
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
    double batchesMax = BATCHES_PER_SECOND_MAX * layout.producers() * layout.partitions();
    int batchBytes = settings.get(CommonSettings.BATCH_BYTES);
    int recordsPerBatchMax = Math.max(1, batchBytes / load.cells().get(0).recordBytes());
    double perReplica =
        log().peak(rate -> Math.max(Math.min(rate, batchesMax), rate / recordsPerBatchMax));
    return perReplica * (load.isEmbedded() ? load.replicas() : load.cells().size());
  }

  /** The retained part of the log. */
  public RetainedLog log() {
    return new RetainedLog(load, layout.partitions(), settings);
  }

  private int bytesPerEntry() {
    return Lab.backend(load.backend()).heapBytesPerEntry();
  }
}
