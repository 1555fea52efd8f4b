package io.rvi.bench.finding;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The short slices in which a load was measured, interleaved with those of other loads. In each
 * round, every load runs one slice.
 *
 * @param set identifies the loads of a repetition whose clusters ran together. Within a set, slices
 *     with the same index belong to the same round
 * @param each the slices in order
 * @param cpu the replicas' CPU time; null if the nodes have no processes of their own, or the
 *     kernel does not report it
 */
public record Slices(
    int set, List<Slice> each, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Cpu cpu) {
  public Slices {
    each = List.copyOf(each);
  }

  /**
   * The measured operations of one slice. The time of a failed operation is {@link Long#MAX_VALUE}.
   *
   * @param p50Ns the median time; 0 if the slice has no operations
   * @param slowestNs the times at ranks 1, 2, 3, 4, 6, 9, 13 and so on, where rank 1 is the slowest
   *     operation. Each rank is about 1.5 times the previous one
   */
  public record Slice(long operations, long p50Ns, List<Long> slowestNs) {
    public Slice {
      slowestNs = List.copyOf(slowestNs);
    }
  }

  /**
   * CPU time of the replicas' processes, without their JIT compiler threads.
   *
   * @param appends the number of appends sent while {@code workNs} was measured
   * @param workNs the CPU time during the slices, whose total length is the load's {@code
   *     LoadConditions.measuredNs}
   * @param idleNs the CPU time during a period of {@code idleLengthNs} without any load
   */
  public record Cpu(long appends, long workNs, long idleNs, long idleLengthNs) {}
}
