package io.rvi.isr.log;

import io.rvi.isr.batch.BatchBytes;
import io.rvi.isr.batch.BatchWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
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
 * Measures the time and allocation of each step on a record's path: encoding, appending, serving a
 * follower and recovery.
 *
 * <p>A step that allocates per record looks cheap in isolation, but causes GC pauses later. Run
 * with {@code -prof gc} to see the bytes allocated per operation. A batch has 64 records, so a
 * per-record allocation shows up 64 times per batch.
 *
 * <p>Appended records are never flushed and the files stay in the page cache, so the results are
 * CPU costs.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 4, time = 500, timeUnit = TimeUnit.MILLISECONDS)
@Measurement(iterations = 6, time = 500, timeUnit = TimeUnit.MILLISECONDS)
@Fork(2)
public class DataPathBenchmark {
  private static final int RECORDS = 64;

  /** A batch as a client builds it, in a direct buffer that a socket can send from. */
  @State(Scope.Thread)
  public static class Client {
    /** Payload size of each record, in bytes. */
    @Param({"100", "1024"})
    public int recordBytes;

    private byte[] payload = {};
    private ByteBuffer batch = ByteBuffer.allocate(0);

    /** Allocates the buffer and encodes the first batch. */
    @Setup
    public void allocate() {
      payload = new byte[recordBytes];
      int recordsBytes = RECORDS * (BatchBytes.RECORD_OVERHEAD_BYTES + recordBytes);
      batch = ByteBuffer.allocateDirect(BatchBytes.HEADER_BYTES + recordsBytes);
      encode();
    }

    private ByteBuffer encode() {
      BatchWriter writer = new BatchWriter(batch.clear());
      for (int i = 0; i < RECORDS; i++) {
        writer.add(payload);
      }
      writer.finish(1, 0, 0);
      return batch.flip();
    }
  }

  /** A log that is recreated for each iteration, so that it never fills the disk. */
  @State(Scope.Thread)
  public static class Log {
    private static final int FILLED_BYTES = 32 << 20;

    private final ByteBuffer read = ByteBuffer.allocateDirect(2 << 20);
    private Path directory = Path.of("");
    private PartitionLog log;

    /** Writes 32 MiB without flushing, reopens the log, and appends one more batch. */
    @Setup(Level.Iteration)
    public void fill(Client client) throws IOException {
      directory = Files.createTempDirectory("rvi-benchmark-");
      log = open();
      log.startEpoch(1, () -> {});
      for (int bytes = 0; bytes < FILLED_BYTES; bytes += client.batch.remaining()) {
        log.appendAsLeader(client.batch, 1, 0);
      }
      log.abandon();
      log = open(); // Batches written before a reopen are verified on every read.
      log.appendAsLeader(client.batch, 1, 0);
    }

    private PartitionLog open() throws LogFailure {
      LogPlace place =
          new LogPlace(new RealDisk(), directory, LogSettings.DEFAULT, task -> {}, task -> {});
      return PartitionLog.open(place, false, new ThrowingListener());
    }

    /** Deletes the log. */
    @TearDown(Level.Iteration)
    public void delete() throws IOException {
      log.abandon();
      try (Stream<Path> files = Files.walk(directory)) {
        List<Path> deepestFirst = files.sorted(Comparator.reverseOrder()).toList();
        for (Path file : deepestFirst) {
          Files.delete(file);
        }
      }
    }

    private int serve(long from, int bytesMax) throws LogFailure {
      LogSlice slice = log.find(from, log.endOffset(), bytesMax);
      log.read(slice, read.clear());
      return slice.bytes();
    }
  }

  /** Builds a batch, its checksums included. */
  @Benchmark
  public ByteBuffer encode(Client client) {
    return client.encode();
  }

  /** Validates a client's batch, assigns its offsets and writes it to the page cache. */
  @Benchmark
  public long append(Client client, Log log) throws Exception {
    BatchBytes.checkRecords(client.batch, 0, BatchBytes.checked(client.batch, 0));
    return log.log.appendAsLeader(client.batch, 1, 0);
  }

  /** Reads the newest batch, as a leader does for a follower that is caught up. */
  @Benchmark
  public int serveNewest(Log log) throws LogFailure {
    return log.serve(log.log.endOffset() - 1, 1 << 20);
  }

  /** Reads and verifies 1 MiB of old batches, as a leader does for a lagging follower. */
  @Benchmark
  public int serveOldMebibyte(Log log) throws LogFailure {
    return log.serve(0, 1 << 20);
  }

  /** Recovers the log as a node does after a crash. Recovery reads and verifies 32 MiB. */
  @Benchmark
  public long recover32Mebibytes(Log log) throws LogFailure {
    PartitionLog recovered = log.open();
    recovered.abandon();
    return recovered.endOffset();
  }

  /** Ignores flushes, which never run here, and throws if the log fails. */
  private static final class ThrowingListener implements LogListener {
    @Override
    public void flushed(long durableOffset) {}

    @Override
    public void failed(LogFailure failure) {
      throw new IllegalStateException(failure);
    }
  }
}
