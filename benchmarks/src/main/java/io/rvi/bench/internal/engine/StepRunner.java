package io.rvi.bench.internal.engine;

import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Progress;
import io.rvi.bench.experiment.RawFiles;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.internal.trial.FindingsLog;
import io.rvi.bench.internal.trial.TrialContext;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/** Runs a plan once, step by step. A failed step leaves a finding, and the others go on. */
public final class StepRunner {
  private final FindingsLog found = new FindingsLog();
  private final LongFunction<TrialContext> contexts;
  private volatile boolean complete;

  /** The arguments are those of {@link TrialContext}. */
  public StepRunner(Lab lab, Path work, UnaryOperator<ClusterSpec> tuning, RawFiles raw) {
    this.contexts = seed -> new TrialContext(lab, work, tuning, raw, seed, found);
  }

  /** Runs all steps. After an interruption, {@link #findings} has those that ended. */
  public Findings run(Plan plan, Progress progress) throws InterruptedException {
    int number = 0;
    for (Step step : plan.steps()) {
      number++;
      progress.began(step, number, plan.steps().size());
      progress.ended(step, run(plan, number, Task.of(plan, step)));
    }
    complete = true;
    return findings();
  }

  /** Runs tasks with the seed of a position in the plan, and returns their progress line. */
  public String run(Plan plan, int number, List<Task> tasks) throws InterruptedException {
    List<String> lines = new ArrayList<>();
    for (Task task : tasks) {
      lines.add(task.work().run(contexts.apply(Objects.hash(plan.seed(), number))));
    }
    lines.removeIf(String::isEmpty);
    return String.join("; ", lines);
  }

  /** Runs one repetition of one cell, without baselines. */
  public CellFinding run(Shape shape, Step.CellStep step, long seed) throws InterruptedException {
    Plan plan =
        Planner.plan(
            step.name(),
            seed,
            step.fork() + 1,
            shape,
            List.of(step.cell()),
            new Plan.Trials(null, null, null, null));
    run(plan, 1, Task.of(plan, step));
    return found.cells.get(0);
  }

  /** What was found so far; safe to call from any thread. */
  public Findings findings() {
    return found.snapshot(complete);
  }
}
