package io.rvi.bench.internal.tools.review;

import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.model.internal.Survival;
import io.rvi.bench.model.internal.Survival.PowerLoss;
import io.rvi.bench.model.internal.Survival.ZoneLoss;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a reader asks. Each time is in milliseconds, and 0 if the reader gave none.
 *
 * @param roundTripMs the median between the reader's nodes
 * @param fsyncMs the median of the reader's disks
 */
public record Requirements(
    Survival survival, double roundTripMs, double fsyncMs, double p99Ms, double stallMs) {
  public static final Requirements USUAL = new Requirements(Survival.USUAL, 0, 0, 0, 0);

  /** The round trip of distant sites, unless the reader gives one. */
  public static final double DISTANT_SITES_MS = 20;

  Requirements with(Survival other) {
    return new Requirements(other, roundTripMs, fsyncMs, p99Ms, stallMs);
  }

  boolean isZoned() {
    return survival.zones() > 1;
  }

  /** The failures, joined by "or" because each is judged on its own. */
  String failures() {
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
                    time("a p99 limit", p99Ms),
                    time("a stall limit", stallMs),
                    time("a round trip", roundTripMs),
                    time("an fsync time", fsyncMs))
                .flatMap(Optional::stream)
                .toList())
        .between("This review assumes ", ".");
  }

  private static Optional<Sentence> time(String name, double ms) {
    return ms == 0 ? Optional.empty() : Optional.of(Sentence.of(name + " of " + Words.ms(ms)));
  }
}
