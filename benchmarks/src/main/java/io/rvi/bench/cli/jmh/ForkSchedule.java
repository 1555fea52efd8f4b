package io.rvi.bench.cli.jmh;

import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.run.Agenda;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The steps of a command, and how long each takes as far as is known. A step is one fork, except
 * that the overlapping trials together are the last. The caller passes in the current time.
 */
final class ForkSchedule {
  /** The forks that run alone. Those in [0, begun) are in the order in which JMH started them. */
  private final List<Agenda.Item<Combination>> forks = new ArrayList<>();

  private final Optional<Duration> overlapping;

  /** The lengths of the first steps: those that have ended, and one that has said when it will. */
  private final List<Duration> known = new ArrayList<>();

  private int begun;
  private long stepSinceNs;

  ForkSchedule(List<Agenda.Item<Combination>> executions, List<Combination> together) {
    executions.stream().filter(one -> !together.contains(one.trial())).forEach(forks::add);
    overlapping =
        executions.stream()
            .filter(one -> together.contains(one.trial()))
            .map(Agenda.Item::weight)
            .reduce(Duration::plus);
  }

  synchronized int forks() {
    return forks.size();
  }

  synchronized int begun() {
    return begun;
  }

  /** Starts the first waiting fork that matches, and returns its combination. */
  synchronized Optional<Combination> begin(Predicate<Combination> matches, long nowNs) {
    for (int i = begun; i < forks.size(); i++) {
      Combination one = forks.get(i).trial();
      if (matches.test(one)) {
        Collections.swap(forks, begun, i);
        next(nowNs);
        return Optional.of(one);
      }
    }
    return Optional.empty();
  }

  synchronized void beginOverlapping(long nowNs) {
    // With -foe false, a fork may have failed before its first iteration.
    forks.subList(begun, forks.size()).clear();
    next(nowNs);
  }

  private void next(long nowNs) {
    endsAt(nowNs);
    begun++;
    stepSinceNs = nowNs;
  }

  /** Records when the current step ends. */
  synchronized void endsAt(long endNs) {
    if (begun > 0) {
      known.subList(begun - 1, known.size()).clear();
      known.add(Duration.ofNanos(endNs - stepSinceNs));
    }
  }

  /** Returns the length of every step. */
  synchronized List<Duration> times() {
    List<Duration> times = new ArrayList<>(known);
    forks.stream().skip(known.size()).map(this::expected).forEach(times::add);
    overlapping.filter(planned -> times.size() == forks.size()).ifPresent(times::add);
    return times;
  }

  /**
   * Corrects a fork's planned time by the known forks of its benchmark. Another benchmark says
   * little about it, because a warm-up depends far more on the machine than a timer does.
   */
  private Duration expected(Agenda.Item<Combination> fork) {
    long plannedMs = 0;
    long takenMs = 0;
    for (int i = 0; i < known.size(); i++) {
      if (forks.get(i).trial().benchmark().equals(fork.trial().benchmark())) {
        plannedMs += forks.get(i).weight().toMillis();
        takenMs += known.get(i).toMillis();
      }
    }
    return plannedMs == 0
        ? fork.weight()
        : fork.weight().multipliedBy(takenMs).dividedBy(plannedMs);
  }
}
