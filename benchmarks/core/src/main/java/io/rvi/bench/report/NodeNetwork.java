package io.rvi.bench.report;

import io.rvi.bench.bundle.RecordedEnvironment.Nodes;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.link.Delay;
import io.rvi.bench.model.RoundTrip;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The network between a run's nodes, which every table and chart names.
 *
 * @param roundTrip the simulated round trip; empty if there was none
 * @param overhead what the simulation was measured to add to that round trip; it can be negative
 */
public record NodeNetwork(Nodes nodes, Optional<String> roundTrip, Optional<Duration> overhead) {
  /** A reader may take the round trip as asked for, unless the simulation added a larger share. */
  private static final double TOLERANCE = 0.2;

  /** Names the network over which some figures were measured. */
  String of(List<CitedFigure> figures) {
    long delayed = figures.stream().filter(one -> Metrics.takesRoundTrip(one.id())).count();
    if (roundTrip.isPresent() && delayed > 0) {
      return simulated(roundTrip.get()) + (delayed < figures.size() ? scope(figures) : "");
    }
    return real()
        + (figures.stream().anyMatch(one -> Metrics.hasOwnDelays(one.id()))
            ? " with simulated delays"
            : "");
  }

  private static String scope(List<CitedFigure> figures) {
    boolean hasZones = figures.stream().anyMatch(one -> Metrics.isOfZones(one.id()));
    return hasZones ? " for latencies and zones" : " for latencies";
  }

  /** Names the network of loads whose links were delayed as the run asked, or not at all. */
  String of(boolean isDelayed) {
    return roundTrip.filter(any -> isDelayed).map(this::simulated).orElse(real());
  }

  private String real() {
    return switch (nodes) {
      case LOCAL -> "loopback network";
      case ON_HOSTS -> "the hosts' own network";
      case EXISTING -> "the clusters' own network";
    };
  }

  private String simulated(String asked) {
    return (nodes == Nodes.LOCAL ? "" : real() + " plus ")
        + ("a simulated round trip of " + asked)
        + overhead.map(added -> deviation(asked, added.toNanos())).orElse("");
  }

  private static String deviation(String asked, long addedNs) {
    try {
      double askedNs = 2.0 * Delay.parse(RoundTrip.eachWay(asked)).meanNs();
      return Math.abs(addedNs) <= TOLERANCE * askedNs
          ? ""
          : String.format(Locale.ROOT, " (measured: %.2fms)", (askedNs + addedNs) / 1e6);
    } catch (IllegalArgumentException recordedInAFile) {
      return "";
    }
  }
}
