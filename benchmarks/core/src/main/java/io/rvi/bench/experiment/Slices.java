package io.rvi.bench.experiment;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The short slices in which a load was measured, interleaved with those of other loads.
 *
 * @param set within a repetition, loads with the same number had their clusters running together,
 *     and their slices of equal index belong to the same round
 * @param each the slices in order
 * @param cpu null if the nodes have no processes of their own, or the kernel does not count
 */
public record Slices(
    int set, List<Slice> each, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Cpu cpu) {
  public Slices {
    each = List.copyOf(each);
  }

  /**
   * The measured operations of one slice. A failed one takes {@link Long#MAX_VALUE}.
   *
   * @param p50Ns 0 without operations
   * @param slowestNs the times of rank 1, 2, 3, 4, 6, 9, 13 and so on from the slowest, each rank
   *     half as large again
   */
  public record Slice(long operations, long p50Ns, List<Long> slowestNs) {
    public Slice {
      slowestNs = List.copyOf(slowestNs);
    }
  }

  /**
   * CPU time of the replicas' processes, without their JIT compiler threads.
   *
   * @param appends sent while {@code workNs} accrued
   * @param workNs during the slices, which lasted for the conditions' {@code measuredNs}
   * @param idleNs during {@code idleLengthNs} without any load
   */
  public record Cpu(long appends, long workNs, long idleNs, long idleLengthNs) {}
}
