package io.rvi.bench.overlap;

import io.rvi.bench.lab.Party;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Generates rounds of overlapping faults from a seed.
 *
 * <p>A round orders steps instead of assigning them times, so faults overlap on a machine of any
 * speed: all but the first are injected during an outage. Outages may take a quorum away, but a
 * round wipes only one node, because three replicas are guaranteed to survive only one lost disk.
 */
final class Schedule {
  static final int FAULTS_PER_ROUND = 20;
  static final int OUTAGES_MAX = 3;

  /** Straddles the default detection time, so that faults also land in the middle of a failover. */
  private static final int HOLD_MAX_MS = 1_200;

  private final Random random;
  private final boolean zooKeeper;

  private Schedule(long seed, boolean zooKeeper) {
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.zooKeeper = zooKeeper;
  }

  /** A longer schedule starts with the rounds of a shorter one with the same seed. */
  static List<List<Step>> generate(long seed, int faults, boolean zooKeeper) {
    if (faults <= 0 || faults % FAULTS_PER_ROUND != 0) {
      throw new IllegalArgumentException(
          "campaign.faults must be a positive multiple of " + FAULTS_PER_ROUND + ", not " + faults);
    }
    Schedule schedule = new Schedule(seed, zooKeeper);
    return Stream.generate(schedule::round).limit(faults / FAULTS_PER_ROUND).toList();
  }

  private List<Step> round() {
    List<Step> steps = new ArrayList<>();
    List<Fault.Outage> active = new ArrayList<>();
    for (Supplier<Fault> kind : kinds()) {
      Fault fault = kind.get();
      while (conflicts(fault, active)) {
        fault = kind.get();
      }
      steps.add(new Step.Inject(fault, random.nextInt(HOLD_MAX_MS)));
      if (fault instanceof Fault.Outage outage) {
        active.add(outage);
      }
      int keep = random.nextInt(4) == 0 ? OUTAGES_MAX - 1 : 1;
      while (active.size() > keep) {
        steps.add(new Step.Heal(active.remove(random.nextInt(4) == 0 ? 1 : 0)));
      }
    }
    active.forEach(outage -> steps.add(new Step.Heal(outage)));
    return steps;
  }

  /** Every kind in random order, starting with an outage. */
  private List<Supplier<Fault>> kinds() {
    Supplier<Fault> kill = () -> new Fault.Kill(pick(Layout.NODES));
    Supplier<Fault> pause = () -> new Fault.Pause(pick(Layout.NODES));
    Supplier<Fault> cut = this::cut;
    Supplier<Fault> transfer =
        () ->
            new Fault.Transfer(
                random.nextInt(Layout.PARTITIONS), random.nextInt(Layout.REPLICAS - 1));
    Supplier<Fault> reassign =
        () ->
            new Fault.Reassign(random.nextInt(Layout.PARTITIONS), random.nextInt(Layout.REPLICAS));
    // Kills are few because starting a JVM takes most of a round's CPU time.
    List<Supplier<Fault>> kinds = new ArrayList<>(List.of(kill));
    kinds.addAll(Collections.nCopies(4, pause));
    kinds.addAll(Collections.nCopies(5, cut));
    kinds.addAll(Collections.nCopies(5, transfer));
    kinds.addAll(Collections.nCopies(3, reassign));
    Collections.shuffle(kinds, random);
    kinds.add(0, pick(List.of(kill, pause, cut)));
    // Early, so that the remaining faults hit the node's rejoin.
    kinds.add(random.nextInt(FAULTS_PER_ROUND / 2), () -> new Fault.Wipe(pick(Layout.NODES)));
    return kinds;
  }

  private static boolean conflicts(Fault fault, List<Fault.Outage> active) {
    return fault instanceof Fault.Outage outage
        && active.stream()
            .anyMatch(other -> !Collections.disjoint(other.resources(), outage.resources()));
  }

  private Fault cut() {
    List<Party> servers = new ArrayList<>(Layout.NODES.stream().map(Party::node).toList());
    Party node = servers.remove(random.nextInt(servers.size()));
    if (zooKeeper) {
      servers.add(Party.zooKeeper(1));
    }
    return switch (random.nextInt(5)) {
      case 0 -> cut(List.of(node), Layout.PRODUCERS);
      case 1 -> cut(List.of(node), servers);
      // A reader that reaches only a deposed leader is the one that could get a stale read.
      case 2 -> cut(List.of(node, pick(Layout.READERS)), servers);
      default -> cut(List.of(node), List.of(pick(servers)));
    };
  }

  private Fault cut(List<Party> one, List<Party> other) {
    Fault.Cut.Style style = pick(List.of(Fault.Cut.Style.values()));
    return random.nextBoolean()
        ? new Fault.Cut(one, other, style)
        : new Fault.Cut(other, one, style);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
