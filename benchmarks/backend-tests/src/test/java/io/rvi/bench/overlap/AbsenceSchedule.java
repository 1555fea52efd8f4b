package io.rvi.bench.overlap;

import io.rvi.api.NodeId;
import io.rvi.bench.host.Party;
import io.rvi.bench.overlap.Fault.Cut.Style;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Generates, from a seed, a round in which one node is down for a long time and is then needed for
 * a quorum.
 *
 * <p>Partitions 0 and 1 have no replica on that node. While the node is absent, the round plays
 * short fault scenarios, called scenes. Each scene breaks one of the three replicas of those
 * partitions and checks that the other two keep working. Except in the scene with slow links, the
 * broken node leads partition 0 and follows in partition 1, so that the scene tests both roles.
 *
 * <p>One node, the witness, is never restarted, so that its backoff for reconnecting to the absent
 * node keeps growing.
 */
final class AbsenceSchedule {
  /**
   * The number of ordinary rounds between two absences. The first absence follows the first round
   * of {@link Schedule}.
   */
  static final int ROUNDS_APART = 4;

  /**
   * How long the absent node stays down. This is long enough for an exponential reconnect backoff
   * to grow to about half a minute.
   */
  static final int ABSENCE_SECONDS = 50;

  /**
   * A wait that is long enough for every producer to append, so that an isolated leader gets
   * entries that no other replica has.
   */
  private static final int APPENDS_MS = 400;

  private final Random random;
  private final boolean zooKeeper;
  private final List<Step> steps = new ArrayList<>();
  private final NodeId absent;
  private final NodeId witness;
  private final List<NodeId> restartable;
  private final List<NodeId> present;

  /**
   * Whether this absence has an even number. Some scenes have two variants, and this flag selects
   * one, because playing both in every round would take too long.
   */
  private final boolean isEven;

  private AbsenceSchedule(long seed, int number, boolean zooKeeper) {
    this.random =
        new Random(new SplittableRandom(seed).longs().skip(number + 1L).findFirst().orElseThrow());
    this.zooKeeper = zooKeeper;
    this.isEven = number % 2 == 0;
    List<NodeId> nodes = shuffled(Layout.NODES);
    this.absent = nodes.get(0);
    this.witness = nodes.get(1);
    this.present = nodes.subList(1, nodes.size());
    this.restartable = nodes.subList(2, nodes.size());
  }

  /**
   * Returns the absences for a campaign with the given number of rounds. A longer campaign starts
   * with the same absences as a shorter one.
   *
   * @param volumes whether the nodes have loop volumes; without them, disks do not fail
   */
  static List<List<Step>> generate(long seed, int rounds, boolean zooKeeper, boolean volumes) {
    return IntStream.range(0, (rounds + ROUNDS_APART - 1) / ROUNDS_APART)
        .mapToObj(number -> new AbsenceSchedule(seed, number, zooKeeper).round(volumes))
        .toList();
  }

  private List<Step> round(boolean volumes) {
    NodeId one = restartable.get(0);
    NodeId other = restartable.get(1);
    steps.add(
        new Step.Place(
            List.of(
                List.of(one, other, witness),
                List.of(other, witness, one),
                List.of(one, witness, absent),
                List.of(absent, other, witness))));
    Fault.Absence absence = inject(new Fault.Absence(absent, ABSENCE_SECONDS), 0);
    check(absence);
    List<Runnable> scenes = new ArrayList<>();
    scenes.add(this::oneWayCut);
    scenes.add(this::partialCut);
    scenes.add(this::restartBesideRefusedLeader);
    scenes.add(this::slowLinks);
    scenes.add(volumes && isEven ? this::stopSoonAfterPowerLoss : this::stopSoonAfterKill);
    if (volumes) {
      scenes.add(this::fullDisk);
      scenes.add(this::restartBesideHungDisk);
    }
    for (Runnable scene : shuffled(scenes)) {
      scene.run();
      steps.add(new Step.Settle());
    }
    returnFrom(absence, one);
    return List.copyOf(steps);
  }

  /**
   * Restarts the absent node and kills the leader of partition 2. That partition then has only the
   * returned node and the witness, and neither was its leader.
   */
  private void returnFrom(Fault.Absence absence, NodeId leader) {
    if (!isEven) {
      heal(absence);
      steps.add(new Step.Settle());
    }
    steps.add(new Step.Lead(2, leader));
    Fault.Kill kill = inject(new Fault.Kill(leader), 0);
    if (isEven) {
      heal(absence);
    }
    check(absence);
    heal(kill);
  }

  private void oneWayCut() {
    NodeId node = leader(present);
    List<Party> self = List.of(Party.node(node));
    lasting(
        random.nextBoolean()
            ? new Fault.Cut(self, others(node), Style.ONE_WAY)
            : new Fault.Cut(others(node), self, Style.ONE_WAY));
  }

  private void partialCut() {
    NodeId node = leader(present);
    Style style = pick(List.of(Style.values()));
    lasting(cut(node, peer(node, present), style));
  }

  /**
   * Leaves a cut in place for a while and checks progress twice. The second check catches a node
   * that starts to disturb the others only after its timeout has expired.
   */
  private void lasting(Fault.Cut cut) {
    check(inject(cut, 0));
    steps.add(new Step.Wait(2 * APPENDS_MS));
    check(cut);
    heal(cut);
  }

  /**
   * Restarts a follower while the leader's outgoing connections are refused. A restarted Raft node
   * asks its peers about their logs and, for a while, refuses to vote for any log but the newest.
   * The leader has the newest log and answers these queries, but cannot request votes.
   */
  private void restartBesideRefusedLeader() {
    NodeId node = leader(present);
    Fault.Kill kill = inject(new Fault.Kill(peer(node, restartable)), 0);
    Fault.Cut cut =
        inject(
            new Fault.Cut(List.of(Party.node(node)), others(node), Style.OUTBOUND_REFUSED),
            APPENDS_MS);
    heal(kill);
    check(cut);
    heal(cut);
  }

  /**
   * Restarts a follower while the leader's disk hangs. The leader has the newest log and answers
   * the follower's queries about it, but cannot store a term and so cannot win an election.
   */
  private void restartBesideHungDisk() {
    NodeId node = leader(restartable);
    Fault.Kill kill = inject(new Fault.Kill(peer(node, restartable)), 0);
    Fault.Cut cut = inject(cut(node, witness, Style.RESET), APPENDS_MS);
    Fault.HungDisk hung = inject(new Fault.HungDisk(node), 0);
    heal(cut);
    heal(kill);
    check(hung);
    heal(hung);
  }

  /**
   * Fills the leader's disk. The first check uses large records, because small ones could still fit
   * into blocks that are already allocated.
   */
  private void fullDisk() {
    Fault.FullDisk full = inject(new Fault.FullDisk(leader(restartable)), 0);
    steps.add(new Step.Check(full, true));
    check(full);
    heal(full);
  }

  /**
   * Makes the quorum depend on a node that has missed large records. The node's links are slowed,
   * so that each record takes one to two seconds to arrive.
   */
  private void slowLinks() {
    NodeId node = pick(present);
    Fault.Cut cut = inject(isolation(node), 0);
    steps.add(new Step.Check(cut, true));
    int bytesPerSecond = random.nextInt(Layout.LARGE_RECORD_BYTES / 2, Layout.LARGE_RECORD_BYTES);
    Fault.SlowLinks slow = inject(new Fault.SlowLinks(node, bytesPerSecond), 0);
    Fault.Pause pause = inject(new Fault.Pause(peer(node, present)), 0);
    heal(cut);
    check(slow);
    heal(pause);
    heal(slow);
  }

  /** Restarts a node after a power loss, and stops it again before any peer has sent it records. */
  private void stopSoonAfterPowerLoss() {
    NodeId node = leader(restartable);
    Fault.PowerLoss loss = inject(new Fault.PowerLoss(node), 0);
    check(loss);
    Fault.Cut cut = inject(isolation(node), 0);
    heal(loss);
    Fault.Outage stop = inject(ending(node), 0);
    heal(cut);
    check(stop);
    heal(stop);
  }

  /**
   * Restarts a killed node and stops it again while it rejoins. As soon as the node is back, the
   * quorum depends on it.
   */
  private void stopSoonAfterKill() {
    NodeId node = leader(restartable);
    heal(inject(new Fault.Kill(node), 0));
    Fault.Outage stop = inject(ending(node), 0);
    check(stop);
    Fault.Pause pause = inject(new Fault.Pause(peer(node, present)), 0);
    heal(stop);
    check(pause);
    heal(pause);
  }

  private Fault.Outage ending(NodeId node) {
    return random.nextInt(3) == 0 ? new Fault.Kill(node) : new Fault.Stop(node);
  }

  /** Picks a node, and makes it the leader of partition 0 and a follower in partition 1. */
  private NodeId leader(List<NodeId> choices) {
    NodeId node = pick(choices);
    steps.add(new Step.Lead(0, node));
    steps.add(new Step.Lead(1, peer(node, present)));
    return node;
  }

  private NodeId peer(NodeId node, List<NodeId> choices) {
    return pick(choices.stream().filter(choice -> !choice.equals(node)).toList());
  }

  /** Returns the other nodes, plus ZooKeeper in half of the calls. */
  private List<Party> others(NodeId node) {
    List<Party> servers = new ArrayList<>(otherNodes(node));
    if (random.nextBoolean() && zooKeeper) {
      servers.add(Party.zooKeeper(1));
    }
    return List.copyOf(servers);
  }

  private List<Party> otherNodes(NodeId node) {
    return present.stream().filter(peer -> !peer.equals(node)).map(Party::node).toList();
  }

  private Fault.Cut isolation(NodeId node) {
    return new Fault.Cut(List.of(Party.node(node)), otherNodes(node), Style.RESET);
  }

  private static Fault.Cut cut(NodeId from, NodeId to, Style style) {
    return new Fault.Cut(List.of(Party.node(from)), List.of(Party.node(to)), style);
  }

  private <T extends Fault.Outage> T inject(T outage, int holdMs) {
    steps.add(new Step.Inject(outage, holdMs));
    return outage;
  }

  private void check(Fault.Outage outage) {
    steps.add(new Step.Check(outage, false));
  }

  private void heal(Fault.Outage outage) {
    steps.add(new Step.Heal(outage));
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private <T> List<T> shuffled(List<T> items) {
    List<T> copy = new ArrayList<>(items);
    Collections.shuffle(copy, random);
    return copy;
  }
}
