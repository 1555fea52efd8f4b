package io.rvi.bench.host;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The Java agent that makes {@link FileChannel#force} and {@link MappedByteBuffer#force} wait for
 * the flushes of a simulated device. No sync waits for another, so nodes can share a JVM.
 *
 * <p>It is added to the class paths of other products, so it may use only the JDK and {@link
 * FlushCharges}.
 */
public final class FsyncAgent {
  static final String CHANNEL = "sun.nio.ch.FileChannelImpl";
  static final String MAPPINGS = "java.nio.MappedMemoryUtils";
  static final String PATCH_SUFFIX = ".rvi-patch";
  static final String TABLE = "rvi-fsync.table";
  static final String TIMES = "times ";

  // The agent's options, which are separated by commas.
  static final String EXACT_TIMERS = "exactTimers";
  static final String REAL_SYNCS = "realSyncs";

  private static final int SAMPLES_MAX = 2_000;
  private static final long CALIBRATION_NS = 2_000_000_000L;
  private static final long LAST_STEP_NS = 100_000;

  /** A suspended delay still waits, so that the code compiled meanwhile suits the real delay. */
  private static final long SUSPENDED_NS = 2_000;

  private static final FlushCharges CHARGES = new FlushCharges();
  private static final LongAdder FLUSHES = new LongAdder();

  private static volatile long limitNs = Long.MAX_VALUE;
  private static volatile LongBuffer delaysNs = LongBuffer.allocate(0);
  private static volatile boolean hasExactTimers;
  private static volatile boolean keepsRealSyncs;

  private FsyncAgent() {}

  /** Installs the patches. A failure aborts the JVM, so no server can run without its delay. */
  public static void premain(String options, Instrumentation jvm)
      throws IOException, ClassNotFoundException, UnmodifiableClassException {
    List<String> given = List.of(options.split(",", -1));
    hasExactTimers = given.contains(EXACT_TIMERS);
    keepsRealSyncs = given.contains(REAL_SYNCS);
    delaysNs = ByteBuffer.wrap(read(TABLE)).asLongBuffer();
    jvm.redefineClasses(patch(CHANNEL), patch(MAPPINGS));
  }

  private static ClassDefinition patch(String name) throws IOException, ClassNotFoundException {
    return new ClassDefinition(Class.forName(name), read(name + PATCH_SUFFIX));
  }

  public static void suspend(boolean isSuspended) {
    limitNs = isSuspended ? SUSPENDED_NS : Long.MAX_VALUE;
  }

  /** The flushes that this JVM has been charged. */
  public static long flushes() {
    return FLUSHES.sum();
  }

  static byte[] read(String resource) throws IOException {
    try (InputStream in = FsyncAgent.class.getResourceAsStream("/" + resource)) {
      return Objects.requireNonNull(in, resource).readAllBytes();
    }
  }

  /**
   * Runs first in {@link FileChannel#force}, and returns whether the real sync is to be left out.
   *
   * @param path null if the channel was made from a file descriptor
   */
  public static boolean syncChannel(
      FileChannel channel, @Nullable String path, boolean includesMetadata) throws IOException {
    long startNs = System.nanoTime();
    return flush(
        path == null ? FlushCharges.COMMIT : CHARGES.charge(channel, path, includesMetadata),
        startNs);
  }

  /** The same for {@link MappedByteBuffer#force}, which syncs only data and cannot grow a file. */
  public static boolean syncMapping() {
    return flush(FlushCharges.PLAIN, System.nanoTime());
  }

  /** A real sync comes after the wait, so that a power loss meanwhile still loses the data. */
  private static boolean flush(int count, long startNs) {
    FLUSHES.add(count);
    long delayNs = 0;
    for (int i = 0; i < count; i++) {
      delayNs += delaysNs.get(ThreadLocalRandom.current().nextInt(delaysNs.limit()));
    }
    long endNs = startNs + Math.min(limitNs, delayNs);
    while (endNs - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
      long leftNs = endNs - System.nanoTime();
      // Outside Linux, wait in steps, because macOS lengthens a timed wait by up to a quarter. This
      // duplicates TimedWaits, which may not be on this class path.
      LockSupport.parkNanos(
          hasExactTimers || leftNs <= LAST_STEP_NS ? leftNs : leftNs - leftNs / 5);
    }
    // An interrupted thread goes on to the JDK's code, which closes the channel and throws.
    return !keepsRealSyncs && !Thread.currentThread().isInterrupted();
  }

  /**
   * Prints how long it takes to overwrite and sync a record, several times, and fails if that is
   * not charged one flush. The arguments are a file and a record size.
   */
  public static void main(String[] arguments) throws IOException {
    ByteBuffer record = ByteBuffer.allocate(Integer.parseInt(arguments[1]));
    StringJoiner times = new StringJoiner(" ", TIMES, "");
    try (FileChannel file = FileChannel.open(Path.of(arguments[0]), StandardOpenOption.WRITE)) {
      file.write(record, 0);
      file.force(false);
      long endNs = System.nanoTime() + CALIBRATION_NS;
      for (int i = 0; i < SAMPLES_MAX && System.nanoTime() < endNs; i++) {
        long charged = flushes();
        long startNs = System.nanoTime();
        file.write(record.clear(), 0);
        file.force(false);
        times.add(Long.toString(System.nanoTime() - startNs));
        if (flushes() != charged + FlushCharges.PLAIN) {
          throw new IOException("fsyncDelay has no effect on this JVM; remove the key");
        }
      }
    }
    System.out.println(times);
  }
}
