package io.rvi.bench.jmh;

import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.ReplicatedLog;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.AuxCounters;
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
 * Measures how fast one reader scans a log that is in the page cache.
 *
 * <p>The primary score counts read requests, not records. Each read returns as many records as fit
 * in {@code readBytes}, so the score depends on that parameter. The secondary result {@code
 * records} gives the records per second.
 *
 * <p>The log is filled during setup, then read from start to end repeatedly. Reads use the
 * consistency level {@code COMMITTED}, which every backend supports.
 *
 * <p>How to run: {@code java -jar benchmarks/target/benchmarks.jar ReadThroughput}
 */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 2, time = 2)
@Measurement(iterations = 3, time = 2)
@Fork(5)
@Threads(1)
public class ReadThroughput {
  /** Reads the next batch of records, wrapping around at the end of the log. */
  @Benchmark
  public Batch read(LogUnderTest under, Position position, Counters counters) {
    Batch batch = under.log().read(position.next, position.readBytes, Consistency.COMMITTED).join();
    if (batch.records().isEmpty()) {
      throw new IllegalStateException("nothing at offset " + position.next);
    }
    counters.records += batch.records().size();
    position.next = batch.nextOffset() < position.filled ? batch.nextOffset() : 0;
    return batch;
  }

  /** Counters that JMH reports as rates, in its secondary results. */
  @AuxCounters
  @State(Scope.Thread)
  public static class Counters {
    /** The number of records read. */
    public long records;
  }

  /** Fills the log, and tracks the reader's offset in it. */
  @State(Scope.Thread)
  public static class Position {
    /** The maximum payload bytes per read. */
    @Param("65536")
    public int readBytes;

    /** The number of records to fill the log with. */
    @Param("20000")
    public int filled;

    private long next;

    /** Fills the log, then warms up the cluster with reads. */
    @Setup(Level.Trial)
    public void fill(LogUnderTest under) {
      under.fill(filled);
      ReplicatedLog log = under.log();
      under.warm(index -> log.read(index % filled, readBytes, Consistency.COMMITTED), 1);
    }
  }
}
