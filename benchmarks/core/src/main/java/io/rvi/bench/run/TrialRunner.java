package io.rvi.bench.run;

import io.rvi.bench.finding.AuditMarks;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.MissedRate;
import io.rvi.bench.finding.RawFiles;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.trial.FindingsLog;
import io.rvi.bench.trial.TrialContext;
import io.rvi.bench.trial.TrialProgress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Runs trials one at a time. A failed trial is recorded as a finding, and the others still run. */
public final class TrialRunner {
  private final FindingsLog found = new FindingsLog();
  private final BiFunction<Long, TrialProgress, TrialContext> contexts;
  private volatile boolean complete;

  /** The arguments are those of {@link TrialContext}. */
  public TrialRunner(Lab lab, Path work, UnaryOperator<ClusterSpec> tuning, RawFiles raw) {
    this.contexts = (seed, phases) -> new TrialContext(lab, work, tuning, raw, seed, found, phases);
  }

  /**
   * Runs a trial and returns its progress line. {@code planSeed} is the seed of the trial's plan.
   */
  public String run(long planSeed, Trial trial) throws InterruptedException {
    return run(planSeed, trial, phase -> {});
  }

  /** Runs a trial, reports its phases to {@code phases}, and returns its progress line. */
  public String run(long planSeed, Trial trial, TrialProgress phases) throws InterruptedException {
    long seed = Objects.hash(planSeed, trial.position());
    return trial.task().work().run(contexts.apply(seed, phases));
  }

  /** Runs one repetition of one cell, without baselines. */
  public CellFinding run(LoadSpec loadSpec, Step.CellStep step, long seed)
      throws InterruptedException {
    Plan plan =
        Planner.plan(
            Plan.builder(step.name())
                .seed(seed)
                .repetitions(step.fork() + 1)
                .loadSpec(loadSpec)
                .cells(List.of(step.cell())));
    for (Trial trial : Trial.of(plan, step, 1)) {
      run(seed, trial);
    }
    return found.cells.get(0);
  }

  /** Restores the findings of a trial that finished before the run was resumed. */
  public void restore(Findings added) {
    found.restore(added);
  }

  /**
   * Returns the findings that trials have added since an earlier snapshot from {@link #findings}.
   */
  public Findings since(Findings before) {
    return found.since(before);
  }

  /**
   * What an interrupted run has found.
   *
   * @param findings those of the finished trials and of the unfinished loads
   * @param hasUnfinishedLoss whether an unfinished load lost records
   */
  public record Interrupted(Findings findings, boolean hasUnfinishedLoss) {}

  /**
   * Stores what the running trial has measured, for a process that is about to end. Any thread may
   * call this.
   *
   * @param say receives a line for each load that was kept
   */
  public Interrupted interrupt(Consumer<String> say) throws IOException {
    FindingsLog all = new FindingsLog();
    all.restore(findings());
    boolean hasLoss = false;
    for (CellFinding kept : found.keepUnfinished()) {
      all.add(kept);
      hasLoss |=
          Stream.of(kept.load(), kept.highRateLoad())
              .anyMatch(one -> one != null && AuditMarks.hasLoss(one));
      LoadFinding load = Objects.requireNonNull(kept.load());
      say.accept(
          "%s until the interruption: %s appends, p50 %s, p99 %s%s"
              .formatted(
                  kept.cell(),
                  load.counts().total(),
                  load.p50().text(),
                  load.p99().text(),
                  AuditMarks.checked(List.of(load)).map(text -> "; " + text).orElse("")));
      MissedRate.warning(List.of(load)).ifPresent(missed -> say.accept("  " + missed.text()));
      AuditMarks.warnings(load).forEach(warning -> say.accept("  " + warning.text()));
    }
    return new Interrupted(all.snapshot(false), hasLoss);
  }

  /** Records that no trial of the plan is left. */
  public void finish() {
    complete = true;
  }

  /** Returns a snapshot of the findings so far. It is safe to call from any thread. */
  public Findings findings() {
    return found.snapshot(complete);
  }
}
