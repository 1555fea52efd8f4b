package io.rvi.bench.internal.tools.review;

import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.model.internal.Sizing;
import io.rvi.bench.model.internal.Survival;
import io.rvi.bench.model.internal.Survival.PowerLoss;
import io.rvi.bench.model.internal.Survival.ZoneLoss;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The requirements of the person who reads the review. Each time is in milliseconds, and is 0 if
 * the reader did not give it.
 *
 * @param roundTripMs the median round trip between the reader's nodes
 * @param fsyncMs the median fsync time of the reader's disks
 */
public record Requirements(
    Survival survival,
    double roundTripMs,
    double fsyncMs,
    double p99Ms,
    double stallMs,
    Load load) {
  public static final Requirements USUAL = new Requirements(Survival.USUAL, 0, 0, 0, 0);

  /** The round trip that is assumed between distant sites if the reader gives none. */
  public static final double DISTANT_SITES_MS = 20;

  /** Requirements without a load. */
  public Requirements(
      Survival survival, double roundTripMs, double fsyncMs, double p99Ms, double stallMs) {
    this(survival, roundTripMs, fsyncMs, p99Ms, stallMs, Load.NONE);
  }

  Requirements with(Survival other) {
    return new Requirements(other, roundTripMs, fsyncMs, p99Ms, stallMs, load);
  }

  /** Returns a lower bound on the latency of a write. The bound holds wherever the leader is. */
  double writeMs(Sizing sizing) {
    return waitMs(sizing, !canSkipRoundTrip(sizing));
  }

  /**
   * Returns a lower bound on the latency of a write that must wait for the network round trip.
   * After any failover, some writes must do so.
   */
  double remoteWriteMs(Sizing sizing) {
    return waitMs(sizing, true);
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
                    time("fsync", fsyncMs))
                .flatMap(Optional::stream)
                .toList())
        .between("Given: ", ".");
  }

  private static Optional<Sentence> time(String name, double ms) {
    return ms == 0 ? Optional.empty() : Optional.of(Sentence.of(name + " " + Words.ms(ms)));
  }
}
