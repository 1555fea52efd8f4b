package io.rvi.bench.load.floor;

import io.rvi.bench.lab.internal.ImpliedTestbed;
import io.rvi.bench.lab.internal.host.LocalHost;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.LoadResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.HdrHistogram.Histogram;

/**
 * Measures a baseline in both a closed loop and an open loop. The two results differ, because the
 * pauses in an open loop let caches go cold and cores sleep.
 */
public final class Floor {
  /**
   * How long a baseline may stall before it is killed. A stall this long never occurs on a healthy
   * machine.
   */
  static final Duration STALL_MAX = Duration.ofSeconds(30);

  private Floor() {}

  /**
   * Measures a baseline in {@code base}, an existing directory on the same file system as the
   * cells' data. No process is left running, even after a failure or an interrupt.
   */
  public static Result measure(FloorSpec spec, Path base, Timing timing)
      throws IOException, InterruptedException {
    try (RunningFloor baseline =
        new RunningFloor(
            spec, ImpliedTestbed.get(), new LocalHost().place(base), RunningFloor.DIRECT)) {
      baseline.warmUp(timing.warmUp());
      Histogram closed = baseline.closed(timing.closed());
      Arrivals arrivals = new Arrivals.Constant(timing.ratePerSecond());
      return new Result(closed, baseline.paced(arrivals, timing.paced(), () -> {}));
    }
  }

  /** The lengths of the warm-up, the closed loop and the open loop, and the open loop's rate. */
  public record Timing(Duration warmUp, Duration closed, Duration paced, double ratePerSecond) {}

  /** The closed loop's latencies in nanoseconds, and the result of the open loop. */
  public record Result(Histogram closed, LoadResult paced) {}
}
