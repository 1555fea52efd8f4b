package io.rvi.isr.sim;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The faults of a walk (a randomized simulation run) and their times. The kinds and rates of faults
 * are chosen separately for each walk, so that some walks concentrate on a few kinds. Each fault
 * has a separate random seed for its details, so that removing one fault does not change the
 * others.
 *
 * @param faults the faults in order of time
 * @param quality how unreliable the network and ZooKeeper are in the meantime
 */
record FaultPlan(List<Planned> faults, Quality quality) {
  private static final long EVERY_MS = 60;

  FaultPlan {
    faults = List.copyOf(faults);
  }

  /**
   * A planned fault.
   *
   * @param salt the random seed that determines all other details of the fault
   */
  record Planned(long atMs, Fault kind, long salt) {
    Planned sooner(long byMs) {
      return new Planned(atMs - byMs, kind, salt);
    }

    @Override
    public String toString() {
      return "at " + atMs + " ms: " + kind + " (" + Long.toHexString(salt) + ")";
    }
  }

  /**
   * The faults that affect messages throughout the walk.
   *
   * @param lossPercent the share of messages that are lost
   * @param doublePercent the share of messages that arrive twice
   * @param lateMaxMs the longest delay of a late message
   * @param lostAnswerPercent the share of ZooKeeper writes whose request or response is lost
   * @param stalePercent the share of ZooKeeper reads that are stale
   */
  record Quality(
      int lossPercent, int doublePercent, int lateMaxMs, int lostAnswerPercent, int stalePercent) {
    static final Quality GOOD = new Quality(0, 0, 0, 0, 0);

    Quality withGoodNetwork() {
      return new Quality(0, 0, 0, lostAnswerPercent, stalePercent);
    }

    Quality withGoodZooKeeper() {
      return new Quality(lossPercent, doublePercent, lateMaxMs, 0, 0);
    }
  }

  /** Draws the faults of a walk from the kinds that are allowed. */
  static FaultPlan draw(SimRandom random, Set<Fault> allowed, long untilMs) {
    Set<Fault> chosen = EnumSet.noneOf(Fault.class);
    for (Fault fault : Fault.values()) {
      if (fault != Fault.RETENTION && allowed.contains(fault) && random.percent(50)) {
        chosen.add(fault);
      }
    }
    List<Fault> events =
        List.of(Fault.values()).stream()
            .filter(fault -> fault.isEvent() && allowed.contains(fault))
            .filter(fault -> chosen.isEmpty() || chosen.contains(fault))
            .toList();
    List<Planned> faults = new ArrayList<>();
    long atMs = random.between(1, 2 * EVERY_MS);
    while (!events.isEmpty() && atMs < untilMs) {
      faults.add(new Planned(atMs, events.get(random.below(events.size())), random.next()));
      atMs += random.between(1, 2 * EVERY_MS);
    }
    Quality quality = drawQuality(random, allowed);
    if (allowed.contains(Fault.RETENTION) && random.percent(50)) {
      addRetention(faults, random, untilMs);
    }
    return new FaultPlan(faults, quality);
  }

  /**
   * Adds retention events to the plan, at the combined rate of all other faults. Retention is
   * harmless by itself, so these events are added to the other faults instead of replacing some of
   * them.
   */
  private static void addRetention(List<Planned> faults, SimRandom random, long untilMs) {
    for (long atMs = 0; atMs < untilMs; atMs += random.between(1, 2 * EVERY_MS)) {
      faults.add(new Planned(atMs, Fault.RETENTION, random.next()));
    }
    faults.sort(Comparator.comparingLong(Planned::atMs));
  }

  private static Quality drawQuality(SimRandom random, Set<Fault> allowed) {
    boolean bad = allowed.contains(Fault.MESSAGES) && random.percent(70);
    boolean uncertain = allowed.contains(Fault.ZOOKEEPER) && random.percent(70);
    return new Quality(
        bad ? random.below(12) : 0,
        bad ? random.below(8) : 0,
        bad && random.percent(50) ? 60 : 10,
        uncertain ? random.below(25) : 0,
        uncertain ? random.below(50) : 0);
  }
}
