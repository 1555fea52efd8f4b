package io.rvi.bench.jmh;

import io.rvi.bench.experiment.Workload.Layout;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Parameters for the benchmarks that can spread their load over partitions and clients. */
@State(Scope.Benchmark)
public class LayoutParams {
  /** The number of partitions; appends go to them round robin. */
  @Param("1")
  public int partitions = 1;

  /** The number of clients that append; they take turns. */
  @Param("1")
  public int producers = 1;

  /** The number of clients that read the records; they divide the partitions among them. */
  @Param("0")
  public int consumers;

  Layout layout() {
    return new Layout(partitions, producers, consumers);
  }
}
