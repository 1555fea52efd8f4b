package io.rvi.bench.overlap;

import io.rvi.api.NodeId;
import io.rvi.bench.host.Party;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Generates rounds of overlapping faults from a seed.
 *
 * <p>A round fixes the order of its steps and not their times, so faults overlap on a machine of
 * any speed. Every fault except the first is injected during an outage. Outages may break a quorum.
 * However, a round damages the storage of only one node, because three replicas are guaranteed to
 * survive only one lost disk.
 *
 * <p>A node that is rolled back (restored from a backup) restarts only after all other outages
 * between servers have healed. The node may have lost a record that only one other replica has, and
 * no protocol can protect that record while that replica is unreachable. {@link RollbackSchedule}
 * generates the outages that such a record must survive.
 */
final class Schedule {
  static final int FAULTS_PER_ROUND = 20;
  static final int OUTAGES_MAX = 3;

  /**
   * The longest delay after a fault. A delay can be shorter or longer than the default failure
   * detection time, so that some faults hit in the middle of a failover.
   */
  private static final int HOLD_MAX_MS = 1_200;

  /**
   * An outage that is shorter than this counts as brief. The value is a little more than a failover
   * takes at the default detection time.
   */
  private static final int BRIEF_MS = 1_000;

  private final Random random;
  private final boolean zooKeeper;
  private final Supplier<Fault> anyCut = this::cut;

  /**
   * Whether the first rollback hits a leader. Rollbacks of a leader and of a random node alternate,
   * so the seed decides which kind a short campaign gets.
   */
  private final boolean leaderFirst;

  private Schedule(long seed, boolean zooKeeper) {
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.zooKeeper = zooKeeper;
    this.leaderFirst = seed % 2 != 0;
  }

  /**
   * Generates the rounds. A longer schedule starts with the same rounds as a shorter one with the
   * same seed.
   */
  static List<List<Step>> generate(long seed, int faults, boolean zooKeeper) {
    if (faults <= 0 || faults % FAULTS_PER_ROUND != 0) {
      throw new IllegalArgumentException(
          "campaign.faults must be a positive multiple of " + FAULTS_PER_ROUND + ", not " + faults);
    }
    Schedule schedule = new Schedule(seed, zooKeeper);
    return IntStream.range(0, faults / FAULTS_PER_ROUND).mapToObj(schedule::round).toList();
  }

  /**
   * Whether the outage that a step heals is scheduled to end before a failover could complete. The
   * campaign must not wait for progress before such a step, because that would remove the race that
   * the step is meant to provoke.
   */
  static boolean isBrief(List<Step> round, int heal) {
    Fault.Outage outage = ((Step.Heal) round.get(heal)).outage();
    int heldMs = 0;
    for (int index = heal - 1; index >= 0; index--) {
      if (round.get(index) instanceof Step.Inject inject) {
        heldMs += inject.holdMs();
        if (inject.fault().equals(outage)) {
          break;
        }
      }
    }
    return heldMs < BRIEF_MS;
  }

  /**
   * Generates one round. The first round has no bit flip, because a flip needs segments that an
   * earlier round has filled.
   */
  private List<Step> round(int number) {
    return switch (number % 3) {
      case 0 -> (number / 3 % 2 == 0) == leaderFirst ? leaderRollbackRound() : rollbackRound();
      case 1 -> bitFlipRound();
      default -> wipeRound();
    };
  }

  private List<Step> wipeRound() {
    List<Supplier<Fault>> kinds = kinds();
    // Wipe early in the round, so that the remaining faults hit the node while it rejoins.
    kinds.add(random.nextInt(FAULTS_PER_ROUND / 2), () -> new Fault.Wipe(pick(Layout.NODES)));
    return draw(kinds).finish();
  }

  private List<Step> bitFlipRound() {
    List<Supplier<Fault>> kinds = kinds();
    // Flip the bit first, while the other nodes are still reachable. Only then can the leader be
    // required to give up its leadership.
    kinds.add(0, () -> new Fault.BitFlip(pick(Layout.NODES), random.nextLong()));
    return draw(kinds).finish();
  }

  /**
   * Generates a round in which a random node is rolled back, and stays down during the remaining
   * faults.
   */
  private List<Step> rollbackRound() {
    List<Supplier<Fault>> kinds = kinds();
    // Roll back late in the round, because while the node is down, any further outage may cost a
    // quorum.
    kinds.add(
        kinds.size() - 1 - random.nextInt(FAULTS_PER_ROUND / 4),
        () -> new Fault.Rollback(pick(Layout.NODES), false));
    return withBackup(draw(kinds).finish());
  }

  /** Generates a round in which a leader is rolled back and restarts immediately. */
  private List<Step> leaderRollbackRound() {
    List<Supplier<Fault>> kinds = kinds();
    kinds.remove(kinds.lastIndexOf(anyCut));
    Round round = draw(kinds);
    List<NodeId> nodes = new ArrayList<>(Layout.NODES);
    NodeId leader = nodes.remove(random.nextInt(nodes.size()));
    // Keep one outage active during the rollback. Use a cut between a node and the producers,
    // because only that kind of outage lets the returning node reach all replicas.
    Fault.Cut cut;
    do {
      cut = cut(List.of(Party.node(pick(nodes))), Layout.PRODUCERS);
    } while (round.conflictsWith(cut));
    round.inject(cut, 0);
    round.healAllBut(cut);
    Fault.Rollback rollback = new Fault.Rollback(leader, true);
    round.inject(rollback, 0);
    round.heal(rollback);
    round.heal(cut);
    return withBackup(round.finish());
  }

  private Round draw(List<Supplier<Fault>> kinds) {
    Round round = new Round();
    for (Supplier<Fault> kind : kinds) {
      Fault fault = kind.get();
      while (round.conflictsWith(fault)) {
        fault = kind.get();
      }
      round.inject(fault, random.nextInt(HOLD_MAX_MS));
      int keep = random.nextInt(4) == 0 ? OUTAGES_MAX - 1 : 1;
      while (round.outages() > keep) {
        List<Fault.Outage> healable = round.healable();
        round.heal(healable.get(random.nextInt(4) == 0 && healable.size() > 1 ? 1 : 0));
      }
    }
    return round;
  }

  /**
   * Inserts a backup step for each rollback. The backup is taken early in the round, so that it
   * misses later records, elections and reassignments.
   */
  private List<Step> withBackup(List<Step> round) {
    List<Step> steps = new ArrayList<>(round);
    for (Step step : round) {
      if (step instanceof Step.Inject inject && inject.fault() instanceof Fault.Rollback rollback) {
        steps.add(1 + random.nextInt(FAULTS_PER_ROUND / 2), new Step.Backup(rollback.node()));
      }
    }
    return steps;
  }

  /**
   * Returns the round's faults, except for its storage fault, in random order. The first is always
   * an outage.
   */
  private List<Supplier<Fault>> kinds() {
    Supplier<Fault> kill = () -> new Fault.Kill(pick(Layout.NODES));
    Supplier<Fault> pause = () -> new Fault.Pause(pick(Layout.NODES));
    Supplier<Fault> transfer =
        () ->
            new Fault.Transfer(
                random.nextInt(Layout.PARTITIONS), random.nextInt(Layout.REPLICAS - 1));
    Supplier<Fault> reassign =
        () ->
            new Fault.Reassign(random.nextInt(Layout.PARTITIONS), random.nextInt(Layout.REPLICAS));
    // Use few kills, because starting a JVM takes most of a round's CPU time.
    List<Supplier<Fault>> kinds = new ArrayList<>(List.of(kill));
    kinds.addAll(Collections.nCopies(4, pause));
    kinds.addAll(Collections.nCopies(5, anyCut));
    kinds.addAll(Collections.nCopies(5, transfer));
    kinds.addAll(Collections.nCopies(3, reassign));
    Collections.shuffle(kinds, random);
    kinds.add(0, pick(List.of(kill, pause, anyCut)));
    return kinds;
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
      // Isolate a reader together with the node, because a reader that reaches only a deposed
      // leader could get a stale read.
      case 2 -> cut(List.of(node, pick(Layout.READERS)), servers);
      default -> cut(List.of(node), List.of(pick(servers)));
    };
  }

  private Fault.Cut cut(List<Party> one, List<Party> other) {
    Fault.Cut.Style style =
        pick(List.of(Fault.Cut.Style.SILENT, Fault.Cut.Style.ONE_WAY, Fault.Cut.Style.RESET));
    return random.nextBoolean()
        ? new Fault.Cut(one, other, style)
        : new Fault.Cut(other, one, style);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
