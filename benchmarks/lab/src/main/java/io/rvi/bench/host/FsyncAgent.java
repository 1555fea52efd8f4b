package io.rvi.bench.host;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * The Java agent that delays {@link FileChannel#force}. This single class file is added to the
 * class paths of other products, so it may use only the JDK.
 */
public final class FsyncAgent {
  static final String CHANNEL = "sun.nio.ch.FileChannelImpl";
  static final String PATCH = "rvi-fsync.patch";
  static final String TABLE = "rvi-fsync.table";
  static final String TIMES = "times ";

  private static final int SAMPLES_MAX = 2_000;
  private static final long CALIBRATION_NS = 2_000_000_000L;
  private static final long LAST_STEP_NS = 100_000;

  /** A suspended delay still waits, so that the code compiled meanwhile suits the real delay. */
  private static final long SUSPENDED_NS = 2_000;

  private static volatile long limitNs = Long.MAX_VALUE;
  private static volatile LongBuffer delaysNs = LongBuffer.allocate(0);
  private static volatile long lastDelayNs;
  private static volatile boolean hasExactTimers;

  private FsyncAgent() {}

  /** Installs the patch. A failure aborts the JVM, so no server can run without its delay. */
  public static void premain(String isLinux, Instrumentation jvm)
      throws IOException, ClassNotFoundException, UnmodifiableClassException {
    hasExactTimers = Boolean.parseBoolean(isLinux);
    delaysNs = ByteBuffer.wrap(read(TABLE)).asLongBuffer();
    jvm.redefineClasses(new ClassDefinition(Class.forName(CHANNEL), read(PATCH)));
  }

  public static void suspend(boolean isSuspended) {
    limitNs = isSuspended ? SUSPENDED_NS : Long.MAX_VALUE;
  }

  static byte[] read(String resource) throws IOException {
    try (InputStream in = FsyncAgent.class.getResourceAsStream("/" + resource)) {
      return Objects.requireNonNull(in, resource).readAllBytes();
    }
  }

  /**
   * Waits for a randomly drawn delay. This runs before the real fsync, so that a power loss during
   * the delay still loses the data.
   */
  public static void pause() {
    long delayNs =
        Math.min(limitNs, delaysNs.get(ThreadLocalRandom.current().nextInt(delaysNs.limit())));
    lastDelayNs = delayNs;
    long endNs = System.nanoTime() + delayNs;
    while (endNs - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
      long leftNs = endNs - System.nanoTime();
      // Outside Linux, wait in steps, because macOS lengthens a timed wait by up to a quarter. This
      // duplicates TimedWaits, which may not be on this class path.
      LockSupport.parkNanos(
          hasExactTimers || leftNs <= LAST_STEP_NS ? leftNs : leftNs - leftNs / 5);
    }
  }

  /**
   * Prints the durations of a series of fsyncs, and fails if any was not delayed. The arguments are
   * a file and a record size.
   */
  public static void main(String[] arguments) throws IOException {
    ByteBuffer record = ByteBuffer.allocate(Integer.parseInt(arguments[1]));
    StringJoiner times = new StringJoiner(" ", TIMES, "");
    try (FileChannel file = FileChannel.open(Path.of(arguments[0]), StandardOpenOption.WRITE)) {
      long endNs = System.nanoTime() + CALIBRATION_NS;
      for (int i = 0; i < SAMPLES_MAX && System.nanoTime() < endNs; i++) {
        lastDelayNs = Long.MAX_VALUE;
        long startNs = System.nanoTime();
        file.write(record.clear());
        file.force(false);
        long tookNs = System.nanoTime() - startNs;
        if (tookNs < lastDelayNs) {
          throw new IOException("fsyncDelay has no effect on this JVM; remove the key");
        }
        times.add(Long.toString(tookNs));
      }
    }
    System.out.println(times);
  }
}
