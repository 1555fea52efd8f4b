package io.rvi.bench.figure;

import io.rvi.api.Flush;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that a figure describes.
 *
 * @param system null for a baseline, which runs none of a backend's code
 * @param waitsForAll whether the leader waits for all in-sync replicas, instead of a majority
 * @param minIsr empty if the design has no such setting
 */
public record MeasuredDesign(
    @Nullable MeasuredSystem system,
    boolean waitsForAll,
    int replicas,
    Flush flush,
    OptionalInt minIsr,
    int recordBytes) {
  /** Returns the baseline that acknowledges by this design's rule. */
  public MeasuredDesign baseline(Flush syncs) {
    return new MeasuredDesign(null, waitsForAll, replicas, syncs, OptionalInt.empty(), recordBytes);
  }

  /** Returns a copy that does not state its min ISR. */
  public MeasuredDesign withoutMinIsr() {
    return new MeasuredDesign(
        system, waitsForAll, replicas, flush, OptionalInt.empty(), recordBytes);
  }

  /** Describes everything but the record size, which compared designs have in common. */
  public String words() {
    return (system == null
            ? "a baseline of bare sockets and files that waits for "
                + (waitsForAll ? "all replicas" : "a majority")
            : system.words())
        + (", " + replicas + (replicas == 1 ? " replica, " : " replicas, "))
        + words(flush)
        + (minIsr.isPresent() ? ", min.insync.replicas=" + minIsr.getAsInt() : "");
  }

  /** Describes a flush class, such as {@code with fsync}. */
  public static String words(Flush flush) {
    return switch (flush) {
      case NONE -> "without fsync";
      case GROUP -> "with fsync";
      case EACH -> "with fsync per request";
    };
  }
}
