package io.rvi.bench.trial;

import io.rvi.bench.finding.TrialException;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Clusters and baselines that run at the same time and are put under load alternately, so that
 * changes in the host's speed affect them all. A member that fails is closed, and the others
 * continue.
 */
public final class PairedGroup<T extends PairedGroup.Member> {
  private final List<T> members;
  private final Random order;
  private final Set<T> closed = ConcurrentHashMap.newKeySet();
  private final Map<T, String> failures = new ConcurrentHashMap<>();

  /** A member of the group, which owns processes or connections. */
  public interface Member {
    /** Releases whatever was started, which may be nothing. Called exactly once. */
    void close() throws StartException, TrialException, IOException, InterruptedException;
  }

  /** An action that is applied to one member. */
  @FunctionalInterface
  public interface Action<T> {
    /** Applies the action. An exception fails only this member. */
    void on(T member) throws StartException, TrialException, IOException, InterruptedException;
  }

  /** The sequence of actions to run on a set of members. */
  @FunctionalInterface
  public interface Script<T extends Member> {
    /** Runs the script in the calling thread. */
    void run(PairedGroup<T> set) throws InterruptedException;
  }

  private PairedGroup(List<T> members, Random order) {
    this.members = List.copyOf(members);
    this.order = order;
  }

  /**
   * Runs a script and then closes every member. Returns the members that failed, each with the
   * reason for its failure.
   */
  public static <T extends Member> Map<T, String> run(
      List<T> members, Random order, Script<T> script) throws InterruptedException {
    PairedGroup<T> set = new PairedGroup<>(members, order);
    try {
      script.run(set);
    } finally {
      for (T member : members) {
        set.close(member);
      }
    }
    return set.failures;
  }

  /**
   * Runs the sets one after another. {@code scripts} supplies the script for each set number.
   * Returns all failures.
   */
  public static <T extends Member> Map<T, String> runInTurn(
      List<List<T>> sets, Random order, IntFunction<Script<T>> scripts)
      throws InterruptedException {
    Map<T, String> failures = new HashMap<>();
    for (int number = 0; number < sets.size(); number++) {
      failures.putAll(run(sets.get(number), order, scripts.apply(number)));
    }
    return failures;
  }

  /** Runs an action on each member that has not failed, in the order of the member list. */
  public void each(Action<T> action) throws InterruptedException {
    for (T member : members) {
      attempt(member, () -> action.on(member));
    }
  }

  /**
   * Applies the action to every member. The members that match {@code isConcurrent} run first,
   * concurrently.
   */
  public void each(Predicate<T> isConcurrent, Action<T> action) throws InterruptedException {
    List<Callable<T>> tasks = new ArrayList<>();
    for (T member : members.stream().filter(isConcurrent).toList()) {
      tasks.add(
          () -> {
            attempt(member, () -> action.on(member));
            return member;
          });
    }
    List<T> done = SideBySide.run(tasks);
    each(
        member -> {
          if (!done.contains(member)) {
            action.on(member);
          }
        });
  }

  /** Runs an action on each member that has not failed, in a new random order. */
  public void shuffled(Action<T> action) throws InterruptedException {
    inRounds(1, member -> List.of(() -> action.on(member)));
  }

  /**
   * Runs the given number of rounds. Each round runs every load of every member once, in a new
   * random order.
   */
  public void inRounds(int rounds, Function<T, List<StepWork>> loads) throws InterruptedException {
    List<Map.Entry<T, StepWork>> turns = new ArrayList<>();
    members.forEach(
        member -> loads.apply(member).forEach(load -> turns.add(Map.entry(member, load))));
    for (int round = 0; round < rounds; round++) {
      Collections.shuffle(turns, order);
      for (Map.Entry<T, StepWork> turn : turns) {
        attempt(turn.getKey(), turn.getValue());
      }
    }
  }

  private void attempt(T member, StepWork work) throws InterruptedException {
    String failure = closed.contains(member) ? null : StepWork.failure(work);
    if (failure != null) {
      failures.put(member, failure);
      close(member);
    }
  }

  private void close(T member) throws InterruptedException {
    String failure = closed.add(member) ? StepWork.failure(member::close) : null;
    if (failure != null) {
      failures.putIfAbsent(member, failure);
    }
  }
}
