package io.rvi.bench.jmh;

import io.rvi.bench.experiment.Workload.Layout;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** The parameters of the benchmarks that can spread their appends. */
@State(Scope.Benchmark)
public class LayoutParams {
  /** Partitions of the topic, which get the appends in turn. */
  @Param("1")
  public int partitions = 1;

  /** Clients that take turns to append. */
  @Param("1")
  public int producers = 1;

  /** Clients that read the records, sharing the partitions. */
  @Param("0")
  public int consumers;

  Layout layout() {
    return new Layout(partitions, producers, consumers);
  }
}
