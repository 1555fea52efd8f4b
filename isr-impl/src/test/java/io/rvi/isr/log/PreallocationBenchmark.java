package io.rvi.isr.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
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
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures whether an fsync is faster when the file is preallocated, so that writes do not extend
 * it.
 *
 * <p>By default only one file is written. Replicas often share a disk, however, and on a test
 * machine they all do. To measure that case, run with {@code -t 3}, which starts three threads with
 * one file each.
 */
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 2, time = 1)
@Measurement(iterations = 4, time = 1)
@Fork(3)
public class PreallocationBenchmark {
  private static final int RECORD_BYTES = 150;

  /** The preallocated size. It exceeds the number of bytes that one iteration writes. */
  private static final int ZEROS_BYTES = 16 << 20;

  /** A file that is recreated for each iteration. */
  @State(Scope.Thread)
  public static class Written {
    /** Whether the file is preallocated by writing and flushing zeros. */
    @Param({"false", "true"})
    public boolean zerosAhead;

    private final ByteBuffer record = ByteBuffer.allocateDirect(RECORD_BYTES);
    private FileChannel file;
    private long end;

    /** Creates the file in the system's temporary directory. */
    @Setup(Level.Iteration)
    public void open() throws IOException {
      Path path = Files.createTempFile("rvi-benchmark-", "");
      file = FileChannel.open(path, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
      end = 0;
      if (zerosAhead) {
        file.write(ByteBuffer.allocate(ZEROS_BYTES), 0);
      }
      file.force(true);
    }

    /** Closes the file, which deletes it. */
    @TearDown(Level.Iteration)
    public void close() throws IOException {
      file.close();
    }
  }

  /** Writes one record and fsyncs it. */
  @Benchmark
  public long append(Written written) throws IOException {
    written.end += written.file.write(written.record.clear(), written.end);
    written.file.force(false);
    return written.end;
  }
}
