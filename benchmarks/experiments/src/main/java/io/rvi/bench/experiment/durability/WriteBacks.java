package io.rvi.bench.experiment.durability;

import io.rvi.api.Flush;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.os.Linux;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.DurabilityPlan.WriteBack;
import io.rvi.bench.plan.Scenarios;
import io.rvi.bench.trial.StepWork;
import io.rvi.spi.StartException;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Times a power loss relative to the kernel's write-back, which determines how much data is lost.
 */
final class WriteBacks {
  /** The write-back period under Linux's default settings. */
  static final Duration LINUX_DEFAULT = Duration.ofSeconds(35);

  private static final Duration BEFORE_SIMULATED_MAX = Duration.ofSeconds(2);

  private static final Duration APPEND_INTERVAL_MIN = Duration.ofMillis(10);

  /**
   * The most data that a trial writes while it waits for write-back: a quarter of a loop volume.
   */
  private static final long BYTES_MAX = 256 << 20;

  private WriteBacks() {}

  /**
   * Whether an event's power loss must be timed relative to write-back. This is normally not needed
   * if no record may be lost: an early power loss is then the harder test, because it destroys
   * everything that was not synced. The exceptions are the two events that mix power loss and
   * crashes, when they run without fsync. They are used to compare the protocols, so they must hit
   * every design at the same points of the write-back period.
   */
  public static boolean matter(Cell cell, DurabilityEvent event) {
    return Scenarios.mixesFailures(event)
        ? cell.flush() == Flush.NONE
        : event.takesPower() && event.promise(cell) == DurabilityEvent.Promise.MAY_BE_LOST;
  }

  /**
   * Whether the power loss of one trial is timed relative to write-back. If no record may be lost,
   * the first trial always loses power early instead, which is the harder test.
   */
  static boolean matter(Cell cell, DurabilityEvent event, int trial) {
    return matter(cell, event)
        && (trial > 0 || event.promise(cell) == DurabilityEvent.Promise.MAY_BE_LOST);
  }

  /**
   * Returns this kernel's write-back period, or empty if the period is unknown or periodic
   * write-back is off.
   */
  static Optional<Duration> ofKernel() {
    return Linux.file("/proc/sys/vm").flatMap(WriteBacks::ofKernel);
  }

  /**
   * Computes the write-back period from the sysctl files in a directory. Dirty data is written when
   * the flusher first wakes up after the data has expired.
   */
  static Optional<Duration> ofKernel(Path settings) {
    try {
      Duration wakeUp = centiseconds(settings.resolve("dirty_writeback_centisecs"));
      Duration expiry = centiseconds(settings.resolve("dirty_expire_centisecs"));
      return wakeUp.isZero() ? Optional.empty() : Optional.of(expiry.plus(wakeUp));
    } catch (IOException | NumberFormatException unknown) {
      return Optional.empty();
    }
  }

  private static Duration centiseconds(Path file) throws IOException {
    // A sysctl file must be read in one call, which Files.readString does not do.
    try (BufferedReader reader = Files.newBufferedReader(file)) {
      return Duration.ofMillis(10 * Long.parseLong(String.valueOf(reader.readLine()).strip()));
    }
  }

  /**
   * Returns how long a trial keeps writing after the first write-back period. The power losses of
   * the trials are spread evenly over the second period. On average they then behave like a power
   * loss at a random moment, and every design gets the same moments.
   */
  static Duration phase(Duration period, int trial, int trials) {
    return period.multipliedBy(2L * trial + 1).dividedBy(2L * trials);
  }

  /**
   * Returns how long a trial writes before the first write-back. Only later writes can be lost, so
   * the harness need not wait for a full period if it triggers the write-back itself.
   */
  static Duration untilFirst(WriteBack writeBack) {
    return writeBack.simulated()
        ? Collections.min(List.of(writeBack.period(), BEFORE_SIMULATED_MAX))
        : writeBack.period();
  }

  /** Keeps appending until the first write-back, and then for the duration of {@code phase}. */
  static void outlast(
      WriteBack writeBack, Duration phase, Cluster cluster, int recordBytes, StepWork append)
      throws StartException, TrialException, IOException, InterruptedException {
    Duration interval = appendInterval(writeBack.period(), recordBytes);
    repeat(append, interval, untilFirst(writeBack));
    if (writeBack.simulated()) {
      cluster.nodes().forEach(node -> cluster.volume(node).orElseThrow().writeBack());
    }
    repeat(append, interval, phase);
  }

  private static void repeat(StepWork append, Duration interval, Duration length)
      throws StartException, TrialException, IOException, InterruptedException {
    long endNs = System.nanoTime() + length.toNanos();
    for (long nowNs = System.nanoTime(); nowNs < endNs; nowNs = System.nanoTime()) {
      append.run();
      TimeUnit.NANOSECONDS.sleep(Math.min(nowNs + interval.toNanos(), endNs) - System.nanoTime());
    }
  }

  /**
   * Returns the time between appends. It is lengthened if two periods of appends could otherwise
   * fill the disk.
   */
  static Duration appendInterval(Duration period, int recordBytes) {
    Duration fitting = period.multipliedBy(2L * recordBytes).dividedBy(BYTES_MAX);
    return fitting.compareTo(APPEND_INTERVAL_MIN) > 0 ? fitting : APPEND_INTERVAL_MIN;
  }
}
