package io.rvi.bench.jmh;

import io.rvi.bench.load.WarmUpLimits;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** The warm-up of a benchmark whose one iteration is a whole trial. */
@State(Scope.Benchmark)
public class WarmUpParams {
  /**
   * Warm-up time in seconds. With -1, each cluster warms up until it reaches a steady state, but
   * for at most eight minutes. After a warm-up of fixed length, an open loop runs unmeasured for
   * the same length again.
   */
  @Param("" + JmhWarmUp.AUTOMATIC)
  public int warmUpSeconds;

  WarmUpLimits limits() {
    return JmhWarmUp.limits(warmUpSeconds);
  }
}
