package io.rvi.bench.doctor;

import com.sun.management.OperatingSystemMXBean;
import io.rvi.bench.doctor.PreflightChecks.Grade;
import io.rvi.bench.doctor.PreflightChecks.Result;
import io.rvi.bench.os.CpuTicks;
import java.io.IOException;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.Supplier;

/**
 * Checks whether other processes are keeping this machine busy. The load average alone is not
 * enough, because it stays high for a minute after the launcher has built rvi.
 */
final class QuietCheck {
  private static final long SAMPLE_MS = 500;
  private static final double IDLE_SHARE_MAX = 0.15;

  /** Linux reports CPU time in hundredths of a second. */
  private static final double TICK_NS = 1e7;

  private QuietCheck() {}

  static Result result(OperatingSystemMXBean system) {
    return result(
        system.getSystemLoadAverage(), system.getAvailableProcessors(), () -> sample(system));
  }

  /**
   * Grades the machine's load. {@code othersShare} supplies the fraction of CPU time that other
   * processes use, or empty if that is unknown. The supplier is called only if the load average is
   * high.
   */
  static Result result(double load, int processors, Supplier<OptionalDouble> othersShare) {
    String text = String.format(Locale.ROOT, "load average %.2f", load);
    if (load <= processors / 2.0) {
      return new Result("quiet", Grade.FINE, text);
    }
    return othersShare.get().orElse(1) <= IDLE_SHARE_MAX
        ? new Result("quiet", Grade.FINE, text + ", but the CPUs are idle now")
        : new Result(
            "quiet", Grade.POOR, text + "; other work on this machine will distort the results");
  }

  /** Returns the fraction of CPU time that other processes use or spend waiting for a disk. */
  static OptionalDouble othersShare(CpuTicks span, long ownNs) {
    double others = span.busy() + span.ioWait() - ownNs / TICK_NS;
    return span.total() <= 0 ? OptionalDouble.empty() : OptionalDouble.of(others / span.total());
  }

  /**
   * Samples the CPU use of other processes. This JVM is still busy with JIT compilation, so its CPU
   * time is measured and subtracted.
   */
  private static OptionalDouble sample(OperatingSystemMXBean system) {
    try {
      CpuTicks before = CpuTicks.now();
      long ownBeforeNs = system.getProcessCpuTime();
      Thread.sleep(SAMPLE_MS);
      long ownNs = system.getProcessCpuTime() - ownBeforeNs;
      return othersShare(CpuTicks.now().since(before), ownNs);
    } catch (IOException e) {
      return OptionalDouble.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return OptionalDouble.empty();
    }
  }
}
