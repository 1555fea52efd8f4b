package io.rvi.bench.model;

import io.rvi.bench.model.Machine.Condition;
import io.rvi.bench.model.Machine.Role;
import io.rvi.bench.model.Scenario.Failures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * A Markov chain that models a continuously written log whose machines fail and are repaired
 * independently. Elections and ISR changes take no time here; {@link Forecast} adds failovers and
 * common-cause failures.
 *
 * <p>It is enough to track which replicas have the newest acknowledged record: replicas hold
 * prefixes of the log, so that record is the first to be lost. Under ISR, the replicas that have it
 * are the ones that can be elected.
 *
 * @param machines all machines, in their healthy state
 * @param write the number of running replicas needed to write: the write quorum, or {@code
 *     min.insync.replicas}
 * @param election the number of running replicas needed to elect a leader; 1 under ISR
 */
record FailureChain(List<Machine> machines, int write, int election) {
  /**
   * A state of the chain. The machines are sorted, so that states which differ only in the order of
   * the machines are equal.
   */
  private record State(List<Machine> machines, boolean hasLeader) {
    State {
      machines = machines.stream().sorted(Machine.ORDER).toList();
    }

    int count(Predicate<Machine> test) {
      return (int) machines.stream().filter(test).count();
    }

    /**
     * Whether an acknowledged record is lost. A witness holds only the end of the log, so it cannot
     * replace the last full copy.
     */
    boolean hasLostRecords() {
      return count(Machine::hasNewestRecord) == 0
          || count(m -> m.role() == Role.FULL && m.condition() != Condition.REBUILDING) == 0;
    }

    boolean lacksZooKeeper() {
      int servers = count(Machine::runsZooKeeper);
      return servers > 0 && count(m -> m.runsZooKeeper() && m.isUp()) <= servers / 2;
    }
  }

  private record Transition(State to, double rate) {}

  /** The rate of each kind of event, per machine. A restart is a crash with immediate recovery. */
  private record Rates(
      double failure, double repair, double restart, double diskLoss, double rebuild) {}

  static FailureChain of(Quorums quorums) {
    return new FailureChain(
        IntStream.range(0, quorums.replicas())
            .mapToObj(
                i -> Machine.healthy(i < quorums.witnesses() ? Role.WITNESS : Role.FULL, false))
            .toList(),
        quorums.write(),
        quorums.election());
  }

  /**
   * Models ISR. The replicas run on the first machines and the ZooKeeper servers on the last ones,
   * so they share machines only if there are too few machines to separate them. A server count of
   * zero models a ZooKeeper that never fails.
   */
  static FailureChain ofIsr(int machines, int replicas, int minInSync, int servers) {
    return new FailureChain(
        IntStream.range(0, machines)
            .mapToObj(
                i -> Machine.healthy(i < replicas ? Role.FULL : Role.NONE, i >= machines - servers))
            .toList(),
        minInSync,
        1);
  }

  /** Returns the write unavailability. Disk losses are omitted, since {@code mttf} covers them. */
  double unavailability(Failures failures) {
    return mean(rates(failures, 0), state -> isWritable(state) ? 0 : 1);
  }

  /**
   * Returns the reciprocal of the mean time from a healthy cluster to the loss of an acknowledged
   * record.
   */
  double lossRate(Failures failures) {
    Rates rates = rates(failures, (1 - failures.commonShare()) / failures.diskMttf());
    return mean(
        rates,
        state ->
            transitions(state, rates).stream()
                .filter(transition -> transition.to().hasLostRecords())
                .mapToDouble(Transition::rate)
                .sum());
  }

  private static Rates rates(Failures failures, double diskLoss) {
    return new Rates(
        (1 - failures.commonShare()) / failures.mttf(),
        1 / failures.mttr(),
        Math.max(0, 1 / failures.crashInterval() - 1 / failures.mttf()),
        diskLoss,
        1 / failures.diskRepair());
  }

  /**
   * Returns the long-run mean of a function of the state. After a loss of records, the chain
   * restarts from the healthy state.
   */
  private double mean(Rates rates, ToDoubleFunction<State> value) {
    List<State> states = new ArrayList<>(List.of(new State(machines, true)));
    Map<State, Integer> indexes = new HashMap<>(Map.of(states.get(0), 0));
    List<Map<Integer, Double>> rows = new ArrayList<>();
    for (int from = 0; from < states.size(); from++) {
      Map<Integer, Double> row = new HashMap<>();
      for (Transition transition : transitions(states.get(from), rates)) {
        State to = transition.to().hasLostRecords() ? states.get(0) : settle(transition.to());
        int index = indexes.computeIfAbsent(to, unseen -> states.size());
        if (index == states.size()) {
          states.add(to);
        }
        row.merge(index, transition.rate(), Double::sum);
      }
      rows.add(row);
    }
    double[][] matrix = new double[states.size()][states.size()];
    for (int from = 0; from < matrix.length; from++) {
      double[] row = matrix[from];
      rows.get(from).forEach((to, rate) -> row[to] = rate);
    }
    double[] shares = MarkovChain.stationary(matrix);
    return IntStream.range(0, shares.length)
        .mapToDouble(i -> shares[i] * value.applyAsDouble(states.get(i)))
        .sum();
  }

  /** Lists the possible next events, before the protocol reacts to them. */
  private static List<Transition> transitions(State state, Rates rates) {
    List<Transition> out = new ArrayList<>();
    // A replaced disk is rebuilt by copying from a full replica, so such a replica must be running.
    double rebuild = state.count(Machine::canLead) > 0 ? rates.rebuild() : 0;
    for (Machine machine : state.machines()) {
      if (machine.condition() == Condition.REBUILDING) {
        change(state, machine, machine.with(Condition.UP), rebuild, out);
        continue;
      }
      change(state, machine, machine.withoutDisk(), rates.diskLoss(), out);
      if (machine.isUp()) {
        change(state, machine, machine.with(Condition.DOWN), rates.failure(), out);
      } else {
        change(state, machine, machine.with(Condition.UP), rates.repair(), out);
      }
    }
    if (state.lacksZooKeeper()) {
      // Without ZooKeeper, a restarted replica cannot register again, so even a brief crash stops
      // writes.
      double restarts = state.count(Machine::isInSync) * rates.restart();
      out.add(new Transition(new State(state.machines(), false), restarts));
    }
    out.removeIf(transition -> transition.rate() == 0);
    return out;
  }

  private static void change(
      State state, Machine machine, Machine next, double rate, List<Transition> out) {
    if (rate == 0) {
      return;
    }
    List<Machine> machines = new ArrayList<>(state.machines());
    machines.set(machines.indexOf(machine), next);
    State led = new State(machines, state.hasLeader());
    double stopsLeader = 0;
    if (machine.isInSync() && machine.canLead()) {
      // Without ZooKeeper, a dead follower cannot be removed from the ISR, so it stops writes just
      // as a dead leader does.
      stopsLeader = led.lacksZooKeeper() ? 1 : 1.0 / state.count(Machine::canLead);
    }
    out.add(new Transition(led, rate * (1 - stopsLeader)));
    out.add(new Transition(new State(machines, false), rate * stopsLeader));
  }

  /**
   * Applies the protocol's reaction to an event: a leader is elected, and the running replicas
   * catch up. If writes continue, the replicas that are down fall behind.
   */
  private State settle(State state) {
    if (state.lacksZooKeeper() || state.count(Machine::isInSync) == 0) {
      return state;
    }
    int voters = state.count(Machine::isVoting);
    // An existing leader matters only if the write quorum is smaller than the election quorum,
    // because only then can it keep writing with too few voters for a new election.
    boolean hasLeader =
        (state.hasLeader() && write < election)
            || (voters >= election && state.count(Machine::canLead) > 0);
    if (!hasLeader) {
      return new State(state.machines(), false);
    }
    boolean writes = voters >= write;
    return new State(
        state.machines().stream()
            .map(m -> m.withNewestRecord(m.isVoting() || (m.hasNewestRecord() && !writes)))
            .toList(),
        true);
  }

  private boolean isWritable(State state) {
    return state.hasLeader() && state.count(Machine::isInSync) >= write;
  }
}
