package io.rvi.bench.review;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.model.Sizing;
import io.rvi.bench.model.Survival;
import io.rvi.bench.model.Survival.PowerLoss;
import io.rvi.bench.model.Survival.ZoneLoss;
import io.rvi.bench.render.Sentence;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The requirements of the person who reads the review. Each time is in milliseconds, and is 0 if
 * the reader did not give it.
 *
 * @param roundTripMs the median round trip between the reader's nodes, or between the near sites
 * @param fsyncMs the median fsync time of the reader's disks
 * @param farRoundTripMs the round trip to one site that is far from all others
 */
public record Requirements(
    Survival survival,
    double roundTripMs,
    double fsyncMs,
    double p99Ms,
    double stallMs,
    Load load,
    double farRoundTripMs,
    Candidates candidates) {
  public static final Requirements USUAL = new Requirements(Survival.USUAL, 0, 0, 0, 0);

  /** The round trip that is assumed between distant sites if the reader gives none. */
  public static final double DISTANT_SITES_MS = 20;

  /** Requirements for nodes that are equally far apart. */
  public Requirements(
      Survival survival,
      double roundTripMs,
      double fsyncMs,
      double p99Ms,
      double stallMs,
      Load load) {
    this(survival, roundTripMs, fsyncMs, p99Ms, stallMs, load, 0, Candidates.ANY);
  }

  /** Requirements without a load. */
  public Requirements(
      Survival survival, double roundTripMs, double fsyncMs, double p99Ms, double stallMs) {
    this(survival, roundTripMs, fsyncMs, p99Ms, stallMs, Load.NONE);
  }

  Requirements with(Survival other) {
    return new Requirements(
        other, roundTripMs, fsyncMs, p99Ms, stallMs, load, farRoundTripMs, candidates);
  }

  /** Returns a lower bound on the latency of a write. The bound holds for the best leader. */
  double writeMs(Sizing sizing) {
    return forWrites(sizing).waitMs(sizing, !canSkipRoundTrip(sizing));
  }

  /**
   * Returns a lower bound on the latency of a write that must wait for the network round trip.
   * After any failover, some writes must do so.
   */
  double remoteWriteMs(Sizing sizing) {
    return forFailovers(sizing).waitMs(sizing, true);
  }

  /** Whether one site is farther than the others, and the cluster is large enough to use it. */
  boolean reachesFarSite(Sizing sizing) {
    return hasFarSite() && sizing.replicas() >= survival.zones();
  }

  private boolean hasFarSite() {
    return roundTripMs > 0 && farRoundTripMs > roundTripMs && survival.zones() > 2;
  }

  /**
   * Returns the requirements with the one round trip that a healthy cluster's writes wait for. The
   * near sites always hold a majority, whereas ISR waits for every replica.
   */
  Requirements forWrites(Sizing sizing) {
    return Family.of(sizing) == Family.ISR ? forFailovers(sizing) : withRoundTrip(roundTripMs);
  }

  /** Returns the requirements with the longest round trip, which any failover may need. */
  Requirements forFailovers(Sizing sizing) {
    return withRoundTrip(reachesFarSite(sizing) ? farRoundTripMs : roundTripMs);
  }

  private Requirements withRoundTrip(double ms) {
    return new Requirements(survival, ms, fsyncMs, p99Ms, stallMs, load, 0, candidates);
  }

  /** Returns the sentence that gives {@link #writeMs} and its premise. It may be empty. */
  String leastWrite(Sizing sizing) {
    String least = "A write takes at least " + Words.ms(writeMs(sizing));
    if (canSkipRoundTrip(sizing)) {
      return (writeMs(sizing) == 0 ? "" : least + ". ")
          + "A leader in the larger zone needs no round trip.";
    }
    boolean isRaft = Family.of(sizing) == Family.RAFT;
    if (!reachesFarSite(sizing)) {
      boolean assumes = isRaft && roundTripMs > 0 && !hasFarSite() && sizing.replicas() > 2;
      return writeMs(sizing) == 0 ? "" : least + (assumes ? ", assuming equal distances." : ".");
    }
    if (!isRaft) {
      return least + ", to reach the far site.";
    }
    List<Integer> zones = Sizing.placement(sizing.replicas(), survival.zones());
    int nearLeft = sizing.replicas() - zones.get(0) - zones.get(zones.size() - 1);
    return least
        + " if a near site leads"
        + (nearLeft < sizing.copies()
            ? ", and " + Words.ms(remoteWriteMs(sizing)) + " while one is down."
            : ".");
  }

  /**
   * Returns the sum of the round trip and the fsync time, counting each only if the write waits for
   * it. The two do not overlap, because a follower syncs a record after receiving it and before
   * acknowledging it.
   */
  private double waitMs(Sizing sizing, boolean isRemote) {
    return BigDecimal.valueOf(isRemote && sizing.replicas() > 1 ? roundTripMs : 0)
        .add(BigDecimal.valueOf(sizing.fsync() ? fsyncMs : 0))
        .doubleValue();
  }

  /**
   * Whether one zone holds a majority of the Raft replicas, so that a leader in that zone commits
   * without a round trip between zones. This is never true for ISR, which waits for every in-sync
   * replica and therefore for every zone.
   */
  boolean canSkipRoundTrip(Sizing sizing) {
    return roundTripMs > 0
        && isZoned()
        && sizing.replicas() > 1
        && Family.of(sizing) == Family.RAFT
        && !sizing.keepsRecordsWithoutZone(survival.zones());
  }

  boolean isZoned() {
    return survival.zones() > 1;
  }

  /**
   * Describes the failures to survive. They are joined by "or", because each is judged on its own.
   */
  String question() {
    List<String> down = new ArrayList<>();
    List<String> lost = new ArrayList<>();
    if (survival.losesZone()) {
      boolean hasCrash = survival.zoneLoss() == ZoneLoss.ZONE_AND_CRASH;
      down.add(
          "one of "
              + survival.zones()
              + " zones"
              + (hasCrash ? " together with one more machine" : ""));
      lost.add("a zone is lost");
    }
    if (survival.crashes() > 0) {
      down.add("any " + Figures.count(survival.crashes(), "machine", "machines"));
    }
    if (survival.disks() > 0) {
      lost.add(Figures.count(survival.disks(), "disk fails", "disks fail"));
    }
    if (survival.powerLoss() != PowerLoss.NONE) {
      lost.add(
          survival.powerLoss() == PowerLoss.ALL
              ? "all power fails"
              : "one machine loses power while the others are down");
    }
    String writes = down.isEmpty() ? "no machine" : String.join(" or ", down);
    return ("To keep writing while " + writes + (survival.crashes() > 1 ? " are down" : " is down"))
        + (lost.isEmpty() ? ":" : ", and lose no record if " + String.join(" or ", lost) + ":");
  }

  /**
   * Returns a sentence that lists the times that the reader gave. It is empty if the reader gave
   * none.
   */
  Sentence times() {
    return Sentence.list(
            Stream.of(
                    time("p99 limit", p99Ms),
                    time("stall limit", stallMs),
                    time("round trip", roundTripMs),
                    time("far round trip", farRoundTripMs),
                    time("fsync", fsyncMs))
                .flatMap(Optional::stream)
                .toList())
        .between("Given: ", ".");
  }

  private static Optional<Sentence> time(String name, double ms) {
    return ms == 0 ? Optional.empty() : Optional.of(Sentence.of(name + " " + Words.ms(ms)));
  }
}
