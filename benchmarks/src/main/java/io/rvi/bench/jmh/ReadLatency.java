package io.rvi.bench.jmh;

import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures the extra latency of a linearizable read, which must see every acknowledged append.
 *
 * <p>A leader that skipped the leadership check would answer a linearizable read as fast as a
 * committed read, but could return stale data. The ISR and Raft leaders both confirm their
 * leadership with their followers for each linearizable read. The contract test {@code
 * shouldNotAnswerFromThePastAtALeaderThatWasSilent} checks that a deposed leader serves no stale
 * read.
 *
 * <p>The benchmark reads the same record repeatedly, one read at a time. Each consistency level
 * gets its own clusters. Compare the two levels of a backend by the ratio of their latencies.
 *
 * <p>How to run: {@code java -jar benchmarks/target/benchmarks.jar ReadLatency -p recordBytes=100}
 */
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 3, time = 2)
@Fork(5)
@Threads(1)
@State(Scope.Benchmark)
public class ReadLatency {
  /** Warms up the cluster with this benchmark's load until it reaches a steady state. */
  @Setup(Level.Trial)
  public void warm(LogUnderTest under, Wanted wanted) {
    under.warm(index -> under.log().read(0, 1, wanted.consistency), 1);
  }

  /** Reads the log's only record. */
  @Benchmark
  public Batch read(LogUnderTest under, Wanted wanted) {
    Batch batch = under.log().read(0, 1, wanted.consistency).join();
    if (batch.records().size() != 1) {
      throw new IllegalStateException(batch.records().size() + " records instead of one");
    }
    return batch;
  }

  /** Holds the consistency parameter, and prepares the log. */
  @State(Scope.Benchmark)
  public static class Wanted {
    /** The consistency level of every read. */
    @Param({"COMMITTED", "LINEARIZABLE"})
    public Consistency consistency = Consistency.COMMITTED;

    /** Appends the record that the benchmark reads. */
    @Setup(Level.Trial)
    public void fill(LogUnderTest under) {
      under.fill(1);
    }
  }
}
