package io.rvi.bench.internal.experiments.distance.analysis;

import io.rvi.bench.lab.link.Delay;
import io.rvi.bench.load.floor.FloorSpec;
import io.rvi.bench.report.internal.Figures;
import java.time.Duration;

/** A median round trip that is added between all nodes. Each way varies on its own. */
public record Distance(long roundTripMicros) {
  /** The experiment's name in keys, files and result ids. */
  public static final String NAME = "distance";

  /** The configuration key of the round trips. */
  public static final String KEY = "roundTrips";

  /** Of the logarithm of a one-way delay: one in twenty is over 1.6 times the median. */
  private static final double SIGMA = 0.3;

  /** Rounded down to microseconds. */
  public static Distance of(Duration roundTrip) {
    return new Distance(roundTrip.toNanos() / 1_000);
  }

  /** The round trip in milliseconds. */
  public double millis() {
    return roundTripMicros / 1e3;
  }

  /** Its name in ids and files, such as {@code 0.5ms}. */
  public String label() {
    return Figures.plain(millis()) + "ms";
  }

  /** The one-way delay, as key {@code linkDelay} would give it. */
  public String linkDelay() {
    return "lognormal(" + Figures.plain(millis() / 2) + "ms, " + SIGMA + ")";
  }

  public Delay delay() {
    return Delay.parse(linkDelay());
  }

  /** The name of a baseline's findings at this distance. */
  public String baseline(FloorSpec spec) {
    return spec.name() + "-" + NAME + "-" + label();
  }

  /** The name of a load's raw files, without their extensions. */
  public String file() {
    return NAME + "-" + roundTripMicros + "us";
  }
}
