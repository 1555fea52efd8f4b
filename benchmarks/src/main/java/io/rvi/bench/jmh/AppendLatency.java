package io.rvi.bench.jmh;

import io.rvi.api.Appended;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures the latency of an append on an otherwise idle cluster, with one append in flight.
 *
 * <p>These percentiles are not the latency that users see under load. The client waits for each
 * response before it sends the next append, so a one-second stall yields one slow sample instead of
 * one for every append that was due in that second (coordinated omission). {@link OpenLoopLatency}
 * measures latency under load. Use this benchmark to compare implementations with each other and
 * with the bare-socket baseline, which is also measured one operation at a time.
 *
 * <p>The benchmark runs in sample mode so that JMH reports percentiles. If an append fails, the
 * benchmark throws and the fork ends.
 *
 * <p>How to run: {@code java -jar benchmarks/target/benchmarks.jar AppendLatency -p
 * recordBytes=100}
 */
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
@Fork(5)
@Threads(1)
@State(Scope.Benchmark)
public class AppendLatency extends LayoutParams {
  /** Warms up the cluster with this benchmark's load until it reaches a steady state. */
  @Setup(Level.Trial)
  public void warm(LogUnderTest under) {
    under.warm(under.open(layout())::append, 1);
  }

  /** Appends one record and waits for the acknowledgement. */
  @Benchmark
  public Appended append(LogUnderTest under) {
    return under.clients().append(0).join();
  }
}
