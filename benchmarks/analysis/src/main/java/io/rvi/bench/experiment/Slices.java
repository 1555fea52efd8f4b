package io.rvi.bench.experiment;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The short turns in which a load was measured, between those of other loads. Plain data.
 *
 * @param set loads of one repetition with the same number were alive together, and their slices of
 *     equal index belong to the same round
 * @param each in order
 * @param cpu null where the nodes have no processes of their own, or the kernel does not count
 */
public record Slices(
    int set, List<Slice> each, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Cpu cpu) {
  public Slices {
    each = List.copyOf(each);
  }

  /**
   * The counted operations of one turn. A failed one takes {@link Long#MAX_VALUE}.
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
