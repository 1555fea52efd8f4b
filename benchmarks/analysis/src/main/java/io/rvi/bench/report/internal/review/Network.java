package io.rvi.bench.report.internal.review;

import io.rvi.bench.lab.link.Delay;
import io.rvi.bench.report.internal.ConditionsText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The links over which one experiment of a bundle measured latency.
 *
 * @param prefix of its metrics, before the percentile
 * @param addedMs the round trip that the harness added
 */
record Network(Source source, Kind kind, String prefix, double addedMs) {
  /** A measurement stands for hardware whose times differ from its own by at most this factor. */
  private static final double TOLERANCE = 1.25;

  /** Within one site, a round trip is shorter than this. */
  private static final double ONE_SITE_MS = 1;

  /** The experiments that measure latency. */
  enum Kind {
    LATENCY(Subject.LATENCY, "at the higher rate"),
    DISTANCE(Subject.ROUND_TRIPS, "with matched windows"),
    ZONES(Subject.ZONES, "");

    final Subject subject;

    /** What sets its {@linkplain Network#second second load} apart. */
    final String second;

    Kind(Subject subject, String second) {
      this.subject = subject;
      this.second = second;
    }
  }

  /** Those over which a bundle has a median. */
  static List<Network> of(Source source) {
    List<Network> all = new ArrayList<>();
    delayMs(source)
        .ifPresent(
            added -> {
              all.add(new Network(source, Kind.LATENCY, "append.response.", added));
              all.add(new Network(source, Kind.ZONES, "append.", added));
            });
    source.data().conditions().value("roundTrips").stream()
        .flatMap(list -> Stream.of(list.split(",", -1)))
        .map(Source::parseMs)
        .forEach(ms -> all.add(new Network(source, Kind.DISTANCE, Words.plain(ms) + "ms.", ms)));
    return all.stream()
        .filter(one -> source.read(cell -> true, one.kind.subject, one.prefix + "p50").isPresent())
        .toList();
  }

  /** Empty for a recorded delay whose file is gone, which leaves the round trip unknown. */
  private static Optional<Double> delayMs(Source source) {
    try {
      return Optional.of(
          source
                  .data()
                  .conditions()
                  .value("linkDelay")
                  .map(Delay::parse)
                  .orElse(Delay.NONE)
                  .meanNs()
              * 2e-6);
    } catch (IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  static boolean isNear(double measured, double wanted) {
    return measured <= wanted * TOLERANCE && wanted <= measured * TOLERANCE;
  }

  double roundTripMs() {
    return Words.rough(source.roundTripMs() + addedMs);
  }

  /** The round trip as its experiment names it. */
  double nominalMs() {
    return kind == Kind.DISTANCE && !source.isOnHosts() ? addedMs : roundTripMs();
  }

  /**
   * Whether it can stand for a scenario. Real hosts may be in different zones, so their plain
   * latency can stand for zones too.
   *
   * @param wantedMs the reader's round trip; 0 for any that is usual on one site or between zones
   */
  boolean fits(Scenario scenario, double wantedMs) {
    boolean isZoned = scenario == Scenario.THREE_ZONES;
    boolean isReal = source.isOnHosts() && addedMs == 0;
    if (isZoned ? kind != Kind.ZONES && !isReal : kind == Kind.ZONES) {
      return false;
    }
    if (wantedMs > 0) {
      return isNear(roundTripMs(), wantedMs);
    }
    return isZoned
        ? roundTripMs() < Scenario.DISTANT_MS
        : addedMs == 0 && roundTripMs() < ONE_SITE_MS;
  }

  /** The same links under the second load that the experiment can add. */
  Network second() {
    String other =
        kind == Kind.DISTANCE ? Words.plain(addedMs) + "ms-matched." : "high-rate." + prefix;
    return new Network(source, kind, other, addedMs);
  }

  /** A percentile of a design, or else of its twin with another min ISR. */
  Optional<Reading> read(Candidate design, Percentile percentile) {
    String metric = prefix + percentile.metric();
    return source
        .read(design::is, kind.subject, metric)
        .or(() -> source.read(design::writesLike, kind.subject, metric))
        .map(one -> one.under(setting(one)));
  }

  private String setting(Reading reading) {
    return ConditionsText.join(
        reading.load(),
        kind == Kind.DISTANCE ? "" : new ConditionsText(source.data()).workload(),
        addedMs == 0 && !source.isOnHosts() ? "loopback" : "round trip " + Words.ms(nominalMs()));
  }
}
