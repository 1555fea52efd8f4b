package io.rvi.bench.run;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.SharedClusters;
import io.rvi.bench.baseline.BaselineSpec;
import io.rvi.bench.plan.BaselineSpecs;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Repetitions;
import io.rvi.bench.plan.Replication;
import io.rvi.bench.plan.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;

/**
 * Orders the steps of a plan, and shuffles them with the plan's seed. Baselines run before and
 * after the cells that share them. In a paired plan, whose loads take turns on clusters that run at
 * the same time, the baselines are interleaved with those cells instead. Either way, a drift in the
 * machine's speed affects both the baselines and the cells.
 */
public final class StepOrder {

  private final Random random;
  private final Repetitions repetitions;
  private final SharedClusters sharing;

  private StepOrder(Plan plan) {
    this.random = new Random(plan.seed());
    this.repetitions = Repetitions.of(plan);
    this.sharing = new SharedClusters(plan);
  }

  /**
   * Returns the steps for the plan's cells and their baselines, followed by the steps of each
   * experiment. The steps of failure trials are then moved to the front, because the warm-ups of
   * the loads take minutes. The order for a given seed must never change.
   */
  public static List<Step> of(Plan plan) {
    StepOrder order = new StepOrder(plan);
    List<Step> steps =
        order.repetitions.sharesClusters()
            ? order.onSharedClusters(plan.cells())
            : order.onOwnClusters(plan.cells());
    if (BaselineSpecs.whyNone(plan).isPresent()) {
      steps.removeIf(Step.BaselineStep.class::isInstance);
    }
    steps.addAll(Experiments.collect(experiment -> experiment.steps(plan, order)));
    steps.sort(Comparator.comparing(step -> !isEarly(plan, step)));
    return steps;
  }

  /**
   * Whether a step only counts failures or measures the stalls that they cause. Such a step can run
   * before the loads.
   */
  private static boolean isEarly(Plan plan, Step step) {
    return Experiments.all().stream().anyMatch(experiment -> experiment.isEarly(plan, step));
  }

  /**
   * Returns the steps of every item for each repetition. The items are shuffled again in every
   * repetition.
   */
  public <T> List<Step> repeated(
      int forks, List<T> items, BiFunction<T, Integer, List<Step>> each) {
    List<Step> steps = new ArrayList<>();
    for (int fork = 0; fork < forks; fork++) {
      for (T item : shuffled(items)) {
        steps.addAll(each.apply(item, fork));
      }
    }
    return steps;
  }

  /**
   * Orders the steps of cells that share clusters. In each repetition, one step runs all loads with
   * the baselines interleaved, and the crash trials follow.
   */
  private List<Step> onSharedClusters(List<Cell> cells) {
    List<Step> steps = new ArrayList<>();
    for (int fork = 0; fork < repetitions.most(); fork++) {
      Map<Cell, List<Cell>> clusters = new LinkedHashMap<>();
      List<BaselineSpec> baselines = new ArrayList<>();
      List<Step> crashes = new ArrayList<>();
      for (Cell cell : shuffled(cells)) {
        if (repetitions.loads(cell, fork)) {
          clusters.computeIfAbsent(sharing.clusterOf(cell), absent -> new ArrayList<>()).add(cell);
          Arrays.stream(Replication.values()).map(Group.of(cell)::baseline).forEach(baselines::add);
        }
        if (repetitions.crashes(cell, fork)) {
          crashes.add(new Step.CellStep(cell, fork));
        }
      }
      List<Cell> loaded = clusters.values().stream().flatMap(List::stream).toList();
      if (!loaded.isEmpty()) {
        addBaselines(baselines, fork, steps);
        steps.add(loadStep(loaded, fork));
      }
      steps.addAll(crashes);
    }
    return steps;
  }

  /**
   * Orders the steps of a plan without interleaved rounds, in which each cell has its own cluster.
   */
  private List<Step> onOwnClusters(List<Cell> cells) {
    Map<Group, List<Cell>> groups = new LinkedHashMap<>();
    for (Cell cell : cells) {
      groups.computeIfAbsent(Group.of(cell), absent -> new ArrayList<>()).add(cell);
    }
    List<Step> steps = new ArrayList<>();
    for (int fork = 0; fork < repetitions.most(); fork++) {
      int repetition = fork;
      for (Group group : shuffled(groups.keySet())) {
        List<Cell> own =
            groups.getOrDefault(group, List.of()).stream()
                .filter(cell -> repetitions.has(cell, repetition))
                .toList();
        List<BaselineSpec> baselines =
            own.stream().anyMatch(cell -> repetitions.loads(cell, repetition))
                ? shuffled(Arrays.stream(Replication.values()).map(group::baseline).toList())
                : List.of();
        addBaselines(baselines, fork, steps);
        for (Cell cell : shuffled(own)) {
          steps.add(new Step.CellStep(cell, fork));
        }
        addBaselines(baselines, fork, steps);
      }
    }
    return steps;
  }

  /** Adds one step for each distinct baseline. */
  private static void addBaselines(List<BaselineSpec> baselines, int fork, List<Step> steps) {
    baselines.stream()
        .distinct()
        .forEach(baseline -> steps.add(new Step.BaselineStep(baseline, fork)));
  }

  /** A shuffled copy. Each call advances the seeded generator. */
  public <T> List<T> shuffled(Collection<T> items) {
    List<T> copy = new ArrayList<>(items);
    Collections.shuffle(copy, random);
    return copy;
  }

  /** The properties that determine a baseline. Cells in the same group share their baselines. */
  private record Group(int replicas, Flush flush, int recordBytes) {
    static Group of(Cell cell) {
      return new Group(cell.replicas(), cell.flush(), cell.recordBytes());
    }

    BaselineSpec baseline(Replication replication) {
      return BaselineSpecs.of(replication, replicas, flush, recordBytes);
    }
  }

  /** Returns the step that measures these cells under load together. */
  public static Step.LoadStep loadStep(List<Cell> cells, int fork) {
    // The flush classes alternate in ABBA order across repetitions. That order is balanced, and
    // does not bias the comparison of odd and even repetitions.
    Comparator<Cell> flush = Comparator.comparing(Cell::flush);
    Comparator<Cell> order =
        Comparator.comparingInt(Cell::replicas)
            .reversed()
            .thenComparing((fork + 1) / 2 % 2 == 0 ? flush : flush.reversed());
    List<Cell> sorted = cells.stream().sorted(order).toList();
    return new Step.LoadStep(sorted.get(0), fork, sorted);
  }
}
