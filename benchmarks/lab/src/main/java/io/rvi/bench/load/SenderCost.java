package io.rvi.bench.load;

import java.util.OptionalDouble;

/**
 * The CPU use of an open loop's sender thread, from the first measured operation to the last one
 * sent. It includes the client's work within the call that starts an operation.
 *
 * @param processorNs the thread's CPU time; 0 or less if it is unknown
 * @param lengthNs the wall-clock time spent sending
 * @param realTime whether the thread had real-time priority
 */
public record SenderCost(long processorNs, long lengthNs, boolean realTime) {
  /** The fraction of a core above which the sender disturbs the system under test. */
  public static final double CORES_MAX = 0.15;

  /** Returns the average fraction of a core that the sender used, or empty if it is unknown. */
  public OptionalDouble cores() {
    return processorNs <= 0 || lengthNs <= 0
        ? OptionalDouble.empty()
        : OptionalDouble.of((double) processorNs / lengthNs);
  }
}
