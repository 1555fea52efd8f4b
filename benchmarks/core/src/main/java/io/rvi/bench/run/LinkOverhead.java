package io.rvi.bench.run;

import io.rvi.bench.host.LocalHost;
import io.rvi.bench.host.Relay;
import io.rvi.bench.host.Relays;
import io.rvi.bench.link.Delay;
import io.rvi.bench.link.Direction;
import io.rvi.bench.link.LinkShape;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The median time by which a round trip through a delayed link exceeds the configured delay.
 *
 * <p>If {@code environment.json} lacks this section, {@code review} assumes that proxies add only
 * the configured delay.
 */
public record LinkOverhead(int version, double medianUs) {
  /**
   * The delay to measure with. It is not a whole number of milliseconds, so that a coarse timer
   * becomes visible.
   */
  private static final long DELAY_NS = 400_000;

  /** Measures the overhead on this machine, which takes about a second. */
  public static LinkOverhead measure() throws IOException, StartException {
    try (LocalHost host = new LocalHost();
        Relays relays = host.relays(0)) {
      Survey survey = new LocalSurvey(host.place(Path.of("")));
      // Warm up the proxy first. A short delay allows the many round trips that this needs.
      excessUs(survey, relays, DELAY_NS / 40);
      return new LinkOverhead(1, excessUs(survey, relays, DELAY_NS));
    }
  }

  public Duration median() {
    return Duration.ofNanos(Math.round(1e3 * medianUs));
  }

  private static double excessUs(Survey survey, Relays relays, long delayNs)
      throws IOException, StartException {
    Relay link = relays.open("calibration", survey.echo());
    for (Direction direction : Direction.values()) {
      link.shape(direction, LinkShape.delayed(new Delay.Constant(delayNs)));
    }
    double tripUs = survey.roundTrips(link.listen(), 1, Duration.ofMillis(500)).quantileUs(0.5);
    return tripUs - 2 * delayNs / 1e3;
  }
}
