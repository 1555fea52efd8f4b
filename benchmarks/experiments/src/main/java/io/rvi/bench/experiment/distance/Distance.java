package io.rvi.bench.experiment.distance;

import io.rvi.bench.baseline.BaselineSpec;
import io.rvi.bench.figure.Digits;
import io.rvi.bench.link.Delay;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A round-trip time that is added to links between nodes, half of it in each direction. */
public record Distance(long roundTripMicros, Links links) {
  /** The experiment's name in keys, files and result ids. */
  public static final String NAME = "distance";

  /** The configuration key for the round-trip times that are added between all nodes. */
  public static final String KEY = "roundTrips";

  /** The configuration key for the round-trip time that is added to one follower's links. */
  public static final String FOLLOWER_KEY = "distanceFollower";

  /**
   * The order of distances. Those that delay all links come first, and shorter ones come before
   * longer ones.
   */
  static final Comparator<Distance> ORDER =
      Comparator.comparing(Distance::links).thenComparingLong(Distance::roundTripMicros);

  /** The sigma of the lognormal one-way delay: one delay in twenty exceeds 1.6 times the median. */
  static final double SIGMA = 0.3;

  /** Which links are delayed. */
  public enum Links {
    /**
     * All links are delayed. The round-trip time is the median of a random delay, which varies
     * independently in each direction.
     */
    ALL,
    /**
     * Only the links of one follower are delayed, without jitter, as in the {@code slow}
     * experiment.
     */
    ONE_FOLLOWER
  }

  /**
   * Defaults to delaying all links. Older findings do not store {@code links}, because their runs
   * always delayed all links.
   */
  public Distance {
    links = links == null ? Links.ALL : links;
  }

  /** A distance between all nodes, rounded down to microseconds. */
  public static Distance of(Duration roundTrip) {
    return new Distance(roundTrip.toNanos() / 1_000, Links.ALL);
  }

  /** A distance between one follower and the other nodes, rounded down to microseconds. */
  public static Distance ofFollower(Duration roundTrip) {
    return new Distance(roundTrip.toNanos() / 1_000, Links.ONE_FOLLOWER);
  }

  /**
   * Returns the distances that the two configuration keys select. Distances between all nodes come
   * first, shortest first.
   */
  public static List<Distance> selected(List<Duration> roundTrips, Duration follower) {
    return Stream.concat(
            roundTrips.stream().map(Distance::of),
            Stream.of(follower).filter(trip -> !trip.isZero()).map(Distance::ofFollower))
        .sorted(ORDER)
        .toList();
  }

  /** Whether all links are delayed. Only such a distance has baselines. */
  public boolean delaysAll() {
    return links == Links.ALL;
  }

  /** The round trip in milliseconds. */
  public double millis() {
    return roundTripMicros / 1e3;
  }

  /** The distance's name in ids, such as {@code 0.5ms} or {@code follower-40ms}. */
  public String label() {
    return prefix() + Digits.plain(millis()) + "ms";
  }

  /** Describes the added delay, for example {@code 20 ms} or {@code 40 ms to one follower}. */
  public String added() {
    return Digits.plain(millis()) + (delaysAll() ? " ms" : " ms to one follower");
  }

  /** Describes the distance in full, for example {@code 20 ms added to a round trip}. */
  public String words() {
    return Digits.plain(millis())
        + (delaysAll() ? " ms added to a round trip" : " ms added to one follower's round trip");
  }

  /** Returns the one-way delay as {@link Delay#parse} reads it. */
  public String linkDelay() {
    String half = Digits.plain(millis() / 2) + "ms";
    return delaysAll() ? "lognormal(" + half + ", " + SIGMA + ")" : half;
  }

  public Delay delay() {
    return Delay.parse(linkDelay());
  }

  /** Returns the name under which a baseline's findings at this distance are stored. */
  public String baseline(BaselineSpec spec) {
    return spec.name() + "-" + NAME + "-" + label();
  }

  /** The name of a load's raw files, without their extensions. */
  public String file(Windows windows) {
    return NAME + "-" + prefix() + roundTripMicros + "us" + windows.suffix();
  }

  private String prefix() {
    return delaysAll() ? "" : "follower-";
  }
}
