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
 * The reader's requirements. Each time is in milliseconds, and is 0 if the reader did not give it.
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

  /** The round trip of distant sites, unless the reader gives one. */
  public static final double DISTANT_SITES_MS = 20;

  /** Requirements without a load. */
  public Requirements(
      Survival survival, double roundTripMs, double fsyncMs, double p99Ms, double stallMs) {
    this(survival, roundTripMs, fsyncMs, p99Ms, stallMs, Load.NONE);
  }

  Requirements with(Survival other) {
    return new Requirements(other, roundTripMs, fsyncMs, p99Ms, stallMs, load);
  }

  /** Returns a lower bound on the time of a write, wherever its leader is. */
  double writeMs(Sizing sizing) {
    return waitMs(sizing, !canSkipRoundTrip(sizing));
  }

  /**
   * Returns a lower bound on the time of a write that needs the round trip, as some writes do after
   * any failover.
   */
  double remoteWriteMs(Sizing sizing) {
    return waitMs(sizing, true);
  }

  /**
   * Adds up the round trip and the fsync time, as far as they apply. They do not overlap, because a
   * follower syncs between receiving and acknowledging a record.
   */
  private double waitMs(Sizing sizing, boolean isRemote) {
    return BigDecimal.valueOf(isRemote && sizing.replicas() > 1 ? roundTripMs : 0)
        .add(BigDecimal.valueOf(sizing.fsync() ? fsyncMs : 0))
        .doubleValue();
  }

  /**
   * Whether one zone holds a majority, so that a leader there commits without the round trip that
   * the reader gave. ISR waits for every in-sync replica, and so for every zone.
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

  /** The times that the reader gave, as a sentence; empty if there are none. */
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
