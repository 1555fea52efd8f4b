package io.rvi.bench.jmh;

import io.rvi.bench.plan.Workload.Layout;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Parameters for the benchmarks that can spread their load over partitions and clients. */
@State(Scope.Benchmark)
public class LayoutParams {
  /** The number of partitions; appends are spread over them round robin. */
  @Param("1")
  public int partitions = 1;

  /** The number of producers; appends are spread over them round robin. */
  @Param("1")
  public int producers = 1;

  /** The number of consumers; each one reads a share of the partitions. */
  @Param("0")
  public int consumers;

  Layout layout() {
    return new Layout(partitions, producers, consumers);
  }
}
