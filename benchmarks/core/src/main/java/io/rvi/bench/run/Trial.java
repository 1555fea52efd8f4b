package io.rvi.bench.run;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The unit of work that a run executes, reports and resumes from.
 *
 * @param cells the cells that the trial measures, or whose baseline it measures; at least one
 * @param fork the repetition, from 0
 * @param position the index that determines the trial's seed; it does not change when trials are
 *     reordered
 * @param step the trial's entry in {@code Plan.steps}; null if it has none
 */
public record Trial(
    String experiment, List<Cell> cells, int fork, Task task, int position, @Nullable Step step) {
  public Trial {
    cells = List.copyOf(cells);
    if (cells.isEmpty()) {
      throw new IllegalArgumentException("a trial of " + experiment + " needs a cell");
    }
  }

  /** The trials of a plan's steps, in order. */
  public static List<Trial> of(Plan plan) {
    return IntStream.range(0, plan.steps().size())
        .mapToObj(i -> of(plan, plan.steps().get(i), i + 1))
        .flatMap(List::stream)
        .toList();
  }

  /**
   * Returns the trials of a step. There is usually one, but in a plan that gives each cell its own
   * cluster, a cell's step has both a load trial and a crash trial.
   */
  public static List<Trial> of(Plan plan, Step step, int position) {
    List<Trial> trials = new ArrayList<>();
    for (Experiment one : Experiments.all()) {
      one.task(plan, step)
          .map(task -> one.isEarly(plan, step) ? task.early() : task)
          .ifPresent(
              task ->
                  trials.add(
                      new Trial(
                          one.name(),
                          CellFilter.cells(plan, step),
                          step.fork(),
                          task,
                          position,
                          step)));
    }
    return trials;
  }

  /** Returns how long some trials take if their warm-ups need only a share of the usual time. */
  public static TimeRange range(List<Trial> trials, double warmUpShare) {
    return trials.stream()
        .map(trial -> trial.task.range(trial.cells, warmUpShare))
        .reduce(TimeRange.ZERO, TimeRange::plus);
  }

  /**
   * Returns the typical duration of each kind of trial.
   *
   * @param warmUpShare the share of a trial's warm-ups that lower JIT thresholds leave
   */
  public static Map<String, Duration> times(
      List<Trial> trials, ToDoubleFunction<Trial> warmUpShare) {
    Map<String, Duration> times = new LinkedHashMap<>();
    for (Trial trial : trials) {
      times.merge(
          trial.kind(), trial.task.likely(warmUpShare.applyAsDouble(trial)), Duration::plus);
    }
    return times;
  }

  /** The trial's name in progress lines. */
  public String name() {
    if (step instanceof Step.CellStep && cells.size() > 1) {
      return "crashes";
    }
    return step != null
        ? step.name()
        : cells.stream().map(Cell::name).collect(Collectors.joining(" and "))
            + " under "
            + experiment;
  }

  /** Describes the trial's name, repetition and size, as {@code rvi plan} lists them. */
  public String description() {
    return name()
        + ", repetition "
        + (fork + 1)
        + (task.size().isEmpty() ? "" : ", " + task.size());
  }

  /**
   * The kind of trial, which is the heading under which its duration is counted in time estimates.
   */
  String kind() {
    return step == null ? experiment : step.kind();
  }
}
