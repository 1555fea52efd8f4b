package io.rvi.bench.run;

import io.rvi.bench.host.LocalHost;
import io.rvi.bench.host.Relay;
import io.rvi.bench.host.Relays;
import io.rvi.bench.link.Delay;
import io.rvi.bench.link.Direction;
import io.rvi.bench.link.LinkShape;
import io.rvi.bench.link.OwnDelay;
import io.rvi.bench.load.Calibration;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * What delayed links take off their round trip on this machine, and the round trip that results.
 *
 * <p>A round trip is timed as {@code ping} would see it: one thread sends a byte over an otherwise
 * idle link, and another returns it. It includes the loopback interface, the proxy, and the wake-up
 * of both threads. It does not include a wait for a busy CPU.
 *
 * <p>Version 1 had only {@code medianUs}, which came on top of every round trip. If {@code
 * environment.json} lacks this section, {@code review} assumes that proxies add only the configured
 * delay.
 *
 * @param askedUs the round trip that was tried
 * @param achievedUs its median, with the subtraction
 * @param subtractedUs how much less than its round trip a link waits, in both directions together
 * @param shortestUs the median round trip if the link does not wait at all
 */
public record LinkOverhead(
    int version, double askedUs, double achievedUs, double subtractedUs, double shortestUs) {
  private static final int VERSION = 2;

  /**
   * The round trip to try if a run has several. Half of it is not a whole number of milliseconds,
   * so that a coarse timer becomes visible.
   */
  private static final double USUAL_US = 800;

  /** The longest round trip to try. A longer one would give too few samples. */
  private static final double ASKED_MAX_US = 1_800;

  /** A proxy that seems to need more was waiting for a CPU, which it may not do during the run. */
  private static final double SUBTRACTED_MAX_US = 500;

  /** A short wait ends more punctually than a long one, so one correction is not enough. */
  private static final int CORRECTIONS = 3;

  private static final Duration WARM_UP = Duration.ofMillis(600);
  private static final Duration SAMPLE = Duration.ofMillis(150);

  /**
   * Measures the proxies' own delay, and makes it this JVM's {@link OwnDelay}. This takes about one
   * and a half seconds.
   *
   * @param linkDelay the run's one-way delay; empty if it has none, or several
   */
  public static LinkOverhead subtract(Optional<String> linkDelay)
      throws IOException, StartException {
    double askedUs =
        linkDelay
            .map(text -> Math.min(ASKED_MAX_US, 2 * Delay.parse(text).meanNs() / 1e3))
            .orElse(USUAL_US);
    try (LocalHost host = new LocalHost()) {
      // A short wait allows the many round trips that warm up the proxy and its timer.
      roundTrips(host, 40, 0, WARM_UP);
      double shortestUs = roundTrips(host, askedUs, askedUs, SAMPLE).quantileUs(0.5);
      double subtractedUs = corrected(0, shortestUs, askedUs, shortestUs);
      for (int i = 0; i < CORRECTIONS; i++) {
        // Other programs disturb the lower quartile less, and it errs towards subtracting too
        // little.
        double tripUs = roundTrips(host, askedUs, subtractedUs, SAMPLE).quantileUs(0.25);
        subtractedUs = corrected(subtractedUs, tripUs - askedUs, askedUs, shortestUs);
      }
      double achievedUs = roundTrips(host, askedUs, subtractedUs, SAMPLE).quantileUs(0.5);
      // If the machine was busier at first, a link that waited may have been the faster one.
      return new LinkOverhead(
          VERSION, askedUs, achievedUs, subtractedUs, Math.min(shortestUs, achievedUs));
    }
  }

  /**
   * Returns the next amount to subtract. Once a link no longer waits, subtracting more does not
   * remove the excess, so the amount must stop growing there.
   */
  static double corrected(double subtractedUs, double excessUs, double askedUs, double shortestUs) {
    double mostUs = Math.min(SUBTRACTED_MAX_US, Math.max(askedUs, shortestUs));
    return Math.max(0, Math.min(mostUs, subtractedUs + excessUs));
  }

  /** How much longer than asked the round trip still is. It can be slightly negative. */
  public Duration excess() {
    return Duration.ofNanos(Math.round(1e3 * (achievedUs - askedUs)));
  }

  /** Makes this JVM's links subtract what was measured, as a resumed run must. */
  public void apply() {
    OwnDelay.set(half(subtractedUs));
  }

  /** Times round trips, and leaves {@code subtractedUs} in effect. */
  private static Calibration.Sample roundTrips(
      LocalHost host, double askedUs, double subtractedUs, Duration length)
      throws IOException, StartException {
    OwnDelay.set(half(subtractedUs));
    Survey survey = new LocalSurvey(host.place(Path.of("")));
    try (Relays relays = host.relays(0)) {
      Relay link = relays.open("calibration", survey.echo());
      for (Direction direction : Direction.values()) {
        link.shape(direction, LinkShape.delayed(new Delay.Constant(half(askedUs).toNanos())));
      }
      return survey.roundTrips(link.listen(), 1, length);
    }
  }

  private static Duration half(double roundTripUs) {
    return Duration.ofNanos(Math.round(500 * roundTripUs));
  }
}
