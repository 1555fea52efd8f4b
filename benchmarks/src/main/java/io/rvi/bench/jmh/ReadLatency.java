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
 * The question: what does it cost to be sure that a read misses nothing that was acknowledged?
 *
 * <p>The trap: a leader that remembers that it was the leader answers as fast as one that does not
 * care. Both backends ask their followers for each such read; the contract's {@code
 * shouldNotAnswerFromThePastAtALeaderThatWasSilent} holds them to it.
 *
 * <p>The method: the same record is read again and again, one read at a time, at each level of
 * consistency in clusters of its own. Compare the levels of one backend by their ratio.
 *
 * <p>How to run: {@code java -jar benchmarks/target/benchmarks.jar ReadLatency -p recordBytes=100}
 */
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 3, time = 2)
@Fork(3)
@Threads(1)
@State(Scope.Benchmark)
public class ReadLatency {
  /** Warms the cluster until it is steady under this load. */
  @Setup(Level.Trial)
  public void warm(LogUnderTest under, Wanted wanted) {
    under.warm(index -> under.log().read(0, 1, wanted.consistency), 1);
  }

  /**
   * One read of the log's only record.
   *
   * @param under the log
   * @param wanted how sure to be
   */
  @Benchmark
  public Batch read(LogUnderTest under, Wanted wanted) {
    Batch batch = under.log().read(0, 1, wanted.consistency).join();
    if (batch.records().size() != 1) {
      throw new IllegalStateException(batch.records().size() + " records instead of one");
    }
    return batch;
  }

  /** The reads' level of consistency, and the record. */
  @State(Scope.Benchmark)
  public static class Wanted {
    /** How sure a read must be. */
    @Param({"COMMITTED", "LINEARIZABLE"})
    public Consistency consistency = Consistency.COMMITTED;

    /**
     * Appends the record.
     *
     * @param under the log
     */
    @Setup(Level.Trial)
    public void fill(LogUnderTest under) {
      under.log().append(under.payload()).join();
    }
  }
}
