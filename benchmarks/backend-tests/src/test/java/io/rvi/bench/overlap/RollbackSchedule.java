package io.rvi.bench.overlap;

import io.rvi.api.NodeId;
import io.rvi.bench.host.Party;
import io.rvi.bench.overlap.Fault.Cut.Style;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Generates fault scenarios, called scenes, from a seed. In each scene, a node is restored from a
 * backup, which leaves some acknowledged records on only one node, called the owner. Other faults
 * hinder the owner at the same time.
 *
 * <p>Partitions 0 and 1 have replicas on the owner, the restored node and a lagging node, so the
 * two replicas that lack the records form a majority. The owner leads partition 0 and follows in
 * partition 1. Partitions 2 and 3 keep an intact majority, so the mechanisms that protect the
 * owner's records must not stop them.
 *
 * <p>A scene stays within what the backends guarantee. The owner has time to store its commit
 * point. The owner runs whenever the restored node does, and at least one of the two can connect to
 * the other.
 */
final class RollbackSchedule {
  /** The time within which a replica learns of a commit and stores it. */
  private static final int COMMIT_STORED_MS = 1_500;

  /**
   * A wait that outlasts the timers of both backends. These timers limit how long a backend waits
   * for a replica that may have a newer log.
   */
  private static final int TIMERS_MS = 8_000;

  /**
   * An extra wait for ISR when the leader accepts no connections. ISR's timers start only after the
   * controller has replaced that leader.
   */
  private static final int REPLACEMENT_MS = 10_000;

  /** A wait that is long enough for every producer to append. */
  private static final int APPENDS_MS = 500;

  /**
   * The number of large records in a backlog. Copying that many over a slow link takes longer than
   * {@link #TIMERS_MS}.
   */
  private static final int BACKLOG_RECORDS = 5;

  /** A fault that hinders the owner. */
  private enum Handicap {
    RESTART,
    SLOW_LINKS,
    FULL_DISK,
    INBOUND_REFUSED,
    OUTBOUND_REFUSED,
    /**
     * A one-way cut between the owner and the lagging node only. Such a cut blocks either a request
     * or its reply, so it must spare the owner's link to the restored node.
     */
    ONE_WAY_CUT
  }

  /** The handicaps that cut links. A scene has at most one, because two could isolate the owner. */
  private static final List<Handicap> CUTS =
      List.of(Handicap.INBOUND_REFUSED, Handicap.OUTBOUND_REFUSED, Handicap.ONE_WAY_CUT);

  /**
   * The scenes with which every schedule starts. The seed rotates their order, so that three
   * consecutive seeds each start with a different scene.
   */
  private static final List<Set<Handicap>> FIRST_SCENES =
      List.of(
          Set.of(Handicap.RESTART, Handicap.SLOW_LINKS),
          Set.of(Handicap.FULL_DISK),
          Set.of(Handicap.RESTART, Handicap.INBOUND_REFUSED));

  private final Random random;
  private final boolean zooKeeper;
  private final List<Set<Handicap>> batch = new ArrayList<>(FIRST_SCENES);
  private final List<Step> steps = new ArrayList<>();
  private final NodeId owner;
  private final NodeId restored;
  private final NodeId lagging;
  private final NodeId spare;

  private RollbackSchedule(long seed, boolean zooKeeper) {
    this.zooKeeper = zooKeeper;
    Collections.rotate(batch, -Math.floorMod(seed, batch.size()));
    this.random = new Random(new SplittableRandom(seed).split().nextLong());
    List<NodeId> nodes = shuffled(Layout.NODES);
    this.owner = nodes.get(0);
    this.restored = nodes.get(1);
    this.lagging = nodes.get(2);
    this.spare = nodes.get(3);
  }

  /**
   * Returns the steps of the given number of scenes. A longer schedule starts with the same scenes
   * as a shorter one. Six scenes are enough to cover every handicap.
   *
   * @param volumes whether the nodes have loop volumes; without them, no disk fills up
   */
  static List<Step> generate(long seed, int scenes, boolean zooKeeper, boolean volumes) {
    if (scenes < 0) {
      throw new IllegalArgumentException("campaign.rollbacks must be 0 or more, not " + scenes);
    }
    return scenes == 0 ? List.of() : new RollbackSchedule(seed, zooKeeper).round(scenes, volumes);
  }

  private List<Step> round(int scenes, boolean volumes) {
    steps.add(
        new Step.Place(
            List.of(
                List.of(owner, restored, lagging),
                List.of(restored, owner, lagging),
                List.of(owner, lagging, spare),
                List.of(restored, lagging, spare))));
    for (int scene = 0; scene < scenes; scene++) {
      if (batch.isEmpty()) {
        batch.addAll(combinations());
      }
      Set<Handicap> handicaps = EnumSet.copyOf(batch.remove(0));
      if (!volumes) {
        handicaps.remove(Handicap.FULL_DISK);
      }
      scene(handicaps);
    }
    return List.copyOf(steps);
  }

  /**
   * Returns one scene for each kind of cut. Every handicap that is not a cut is added to one or two
   * of the scenes.
   */
  private List<Set<Handicap>> combinations() {
    List<Set<Handicap>> scenes = shuffled(CUTS).stream().<Set<Handicap>>map(EnumSet::of).toList();
    for (Handicap other : List.of(Handicap.RESTART, Handicap.SLOW_LINKS, Handicap.FULL_DISK)) {
      shuffled(scenes).subList(0, random.nextInt(1, 3)).forEach(scene -> scene.add(other));
    }
    return scenes;
  }

  private void scene(Set<Handicap> handicaps) {
    Fault.Kill lag = inject(new Fault.Kill(lagging));
    commitBeyondBackup(lag, handicaps.contains(Handicap.SLOW_LINKS));
    // Cut the owner off from ZooKeeper. If the owner could shrink the ISR, it would store a log
    // position with the new ISR. That position would expose the restored log as an old copy, and so
    // protect the records.
    List<Fault.Cut> fromZooKeeper =
        zooKeeper
            ? List.of(
                new Fault.Cut(List.of(Party.node(owner)), List.of(Party.zooKeeper(1)), Style.RESET))
            : List.of();
    fromZooKeeper.forEach(this::inject);
    Fault.Kill rollback = rollBack();
    List<Fault.Outage> outages = new ArrayList<>();
    handicaps.forEach(handicap -> outages.addAll(linkOutages(handicap)));
    outages.forEach(this::inject);
    List<Fault.Outage> brief = new ArrayList<>(fromZooKeeper);
    if (handicaps.contains(Handicap.RESTART)) {
      brief.add(inject(new Fault.Kill(owner)));
    }
    brief.forEach(this::heal);
    if (handicaps.contains(Handicap.FULL_DISK)) {
      outages.add(inject(new Fault.FullDisk(owner)));
    }
    heal(lag);
    startLast(rollback);
    steps.add(
        new Step.Wait(
            TIMERS_MS
                + (zooKeeper && handicaps.contains(Handicap.INBOUND_REFUSED)
                    ? REPLACEMENT_MS
                    : 0)));
    check(outages.isEmpty() ? rollback : outages.get(0));
    for (Fault.Outage outage : outages) {
      if (outage instanceof Fault.FullDisk) {
        // Stop the restored node first. The repair restarts the owner, and while the owner is down,
        // a timer could expire and let the other replicas continue without its records.
        Fault.Kill kill = inject(new Fault.Kill(restored));
        heal(outage);
        startLast(kill);
      } else {
        heal(outage);
      }
    }
    steps.add(new Step.Settle());
  }

  private void commitBeyondBackup(Fault.Kill lag, boolean backlog) {
    check(lag);
    // Suspend the load. Otherwise a failover during the backup would store a log position in
    // ZooKeeper that is beyond the end of the backup.
    steps.add(new Step.SuspendLoad());
    steps.add(new Step.Backup(restored));
    steps.add(new Step.Lead(0, owner));
    steps.add(new Step.Lead(1, restored));
    if (backlog) {
      steps.addAll(Collections.nCopies(BACKLOG_RECORDS, new Step.AppendLarge(0)));
    }
    steps.add(new Step.ResumeLoad());
    steps.add(new Step.Wait(APPENDS_MS));
    check(lag);
    steps.add(new Step.SuspendLoad());
    steps.add(new Step.Wait(COMMIT_STORED_MS));
  }

  /**
   * Kills the node that is to be rolled back, and restores its backup. Returns the kill, which the
   * caller must heal.
   */
  private Fault.Kill rollBack() {
    Fault.Kill kill = inject(new Fault.Kill(restored));
    // Resume the load, so that the owner's log gets an uncommitted tail.
    steps.add(new Step.ResumeLoad());
    steps.add(new Step.Wait(APPENDS_MS));
    steps.add(new Step.Restore(restored));
    return kill;
  }

  private List<Fault.Outage> linkOutages(Handicap handicap) {
    List<Party> self = List.of(Party.node(owner));
    List<Party> behind = List.of(Party.node(lagging));
    List<Party> others = List.of(Party.node(restored), Party.node(lagging), Party.node(spare));
    return switch (handicap) {
      case RESTART, FULL_DISK -> List.of();
      case SLOW_LINKS -> List.of(slowLinks(restored), slowLinks(lagging));
      case INBOUND_REFUSED -> List.of(new Fault.Cut(others, self, Style.OUTBOUND_REFUSED));
      case OUTBOUND_REFUSED -> List.of(new Fault.Cut(self, others, Style.OUTBOUND_REFUSED));
      case ONE_WAY_CUT ->
          List.of(
              random.nextBoolean()
                  ? new Fault.Cut(self, behind, Style.ONE_WAY)
                  : new Fault.Cut(behind, self, Style.ONE_WAY));
    };
  }

  private static Fault.SlowLinks slowLinks(NodeId node) {
    return new Fault.SlowLinks(node, Layout.LARGE_RECORD_BYTES / 2);
  }

  /** Starts the restored node after the intact ones, as the manual requires. */
  private void startLast(Fault.Kill kill) {
    steps.add(new Step.AwaitRestarts());
    heal(kill);
    steps.add(new Step.AwaitRestarts());
  }

  private <T extends Fault.Outage> T inject(T outage) {
    steps.add(new Step.Inject(outage, 0));
    return outage;
  }

  private void check(Fault.Outage outage) {
    steps.add(new Step.Check(outage, false));
  }

  private void heal(Fault.Outage outage) {
    steps.add(new Step.Heal(outage));
  }

  private <T> List<T> shuffled(List<T> items) {
    List<T> copy = new ArrayList<>(items);
    Collections.shuffle(copy, random);
    return copy;
  }
}
