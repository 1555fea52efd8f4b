package io.rvi.bench.load.floor;

import io.rvi.bench.lab.internal.fleet.Fleet;
import io.rvi.bench.lab.internal.host.LocalHost;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.LoadResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.HdrHistogram.Histogram;

/**
 * Measures a floor in two ways: one operation after the other, to stand beside a closed loop; and
 * at a rate, to stand beside an open loop, whose pauses let caches cool and cores sleep.
 */
public final class Floor {
  /** More than any stall of a healthy machine; past it the floor's processes are killed. */
  static final Duration STALL_MAX = Duration.ofSeconds(30);

  private Floor() {}

  /**
   * Measures.
   *
   * @param spec which floor
   * @param base an existing directory on the file system that the cells' data lies on
   * @param timing how long each part takes
   * @throws IOException naming what failed; nothing is left running
   * @throws InterruptedException when the thread is interrupted; nothing is left running
   */
  public static Result measure(FloorSpec spec, Path base, Timing timing)
      throws IOException, InterruptedException {
    try (RunningFloor floor =
        new RunningFloor(spec, Fleet.placesOr(new LocalHost().place(base)), RunningFloor.DIRECT)) {
      floor.warmUp(timing.warmUp());
      Histogram closed = floor.closed(timing.closed());
      Arrivals arrivals = new Arrivals.Constant(timing.ratePerSecond());
      return new Result(closed, floor.paced(arrivals, timing.paced(), () -> {}));
    }
  }

  /**
   * How long each part takes.
   *
   * @param warmUp one operation after the other, not counted
   * @param closed the same, counted
   * @param paced at a rate
   * @param ratePerSecond the rate, above 0
   */
  public record Timing(Duration warmUp, Duration closed, Duration paced, double ratePerSecond) {}

  /**
   * A floor as measured.
   *
   * @param closed times in nanoseconds, one operation after the other
   * @param paced the open loop
   */
  public record Result(Histogram closed, LoadResult paced) {}
}
