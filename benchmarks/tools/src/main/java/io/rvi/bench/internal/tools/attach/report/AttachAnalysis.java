package io.rvi.bench.internal.tools.attach.report;

import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.internal.marks.AuditMarks;
import io.rvi.bench.experiment.internal.marks.Warning;
import io.rvi.bench.internal.analysis.ExperimentAnalysis;
import io.rvi.bench.internal.analysis.Registration;
import io.rvi.bench.internal.analysis.Subject;
import io.rvi.bench.internal.documents.ExperimentReport;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.judgements.CellVerdict;
import io.rvi.bench.internal.judgements.RunVerdict;
import io.rvi.bench.internal.stored.meaning.Severity;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Judges the validity of the measurements of existing clusters. There are no theoretical
 * predictions for these clusters.
 */
public final class AttachAnalysis implements Registration, ExperimentAnalysis {
  public static final String NAME = "attach";

  private static final String NO_EVIDENCE =
      "no broker or in-sync set changed, and no stall was long enough to confirm it";

  @Override
  public ExperimentAnalysis analysis() {
    return this;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Optional<Subject> subject() {
    return Optional.of(Subject.EXISTING_CLUSTERS);
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    List<Measured> targets = Measured.of(run);
    // A maintenance counts as confirmed if it was seen on any target. It usually affects only one
    // target, and the other targets serve as the control group.
    boolean sawAnything = StallTrial.of(run).stream().anyMatch(StallTrial::isConfirmed);
    for (Measured one : targets) {
      CellVerdict cell = verdict.cell(NAME, one.name(), one.name());
      cell.addTrial(one.found().failure(), null);
      for (LoadFinding.Records records : one.found().records()) {
        for (Warning warning :
            AuditMarks.warnings(new LoadFinding.Audit(records, List.of(), List.of()), "a load")) {
          boolean isLoss = warning.mark() == Mark.PROMISE_BROKEN;
          cell.addIf(true, isLoss ? Severity.UNSAFE : Severity.DEGRADED, warning);
        }
      }
      cell.addIf(
          one.found().throttled(),
          Severity.DEGRADED,
          new Warning(Mark.QUOTA, "the cluster throttled the load; lower ratePerSecond"));
      if (!one.found().throttled()) {
        cell.part(LatencyTables.PART).addMarks(LatencyTables.p50(one).marks());
      }
      List<Integer> idle = Objects.requireNonNullElse(one.found().idle(), List.of());
      cell.addIf(
          !idle.isEmpty(),
          Severity.DEGRADED,
          "the load did not cover every broker",
          TimelineEntry.brokers(idle, " led no partition in at least one load"));
      one.found().loads().forEach(cell.part(LatencyTables.PART)::addConsumers);
      StallTrial.of(one)
          .forEach(trial -> judge(trial, sawAnything, cell.part(trial.found().label())));
    }
  }

  private static void judge(StallTrial trial, boolean sawAnything, CellVerdict cell) {
    Disturbance.Commands commands = trial.found().commands();
    cell.addIf(
        trial.found().throttled(),
        Severity.DEGRADED,
        new Warning(Mark.QUOTA, "the cluster throttled the load, which ended the trial"));
    cell.addIf(
        trial.isSenderLate(),
        Severity.DEGRADED,
        new Warning(Mark.SENDER_LATE, "rvi itself was paused during the longest stall"));
    Disturbance.Course course = trial.found().course();
    boolean isUnknown = course != null && course.isHealthUnknown() && course.damage() == null;
    cell.addIf(isUnknown, Severity.DEGRADED, "the cluster did not report its health at the end");
    cell.addIf(
        trial.found().endedDegraded() && !isUnknown,
        Severity.DEGRADED,
        "the cluster did not recover",
        course == null ? null : course.damage());
    if (commands == null) {
      List<Integer> unwatched = course == null ? List.of() : course.unwatched();
      cell.addIf(
          !unwatched.isEmpty(),
          Severity.DEGRADED,
          "the watch did not cover every broker",
          TimelineEntry.brokers(unwatched, " led no partition"));
      cell.addIf(!sawAnything, Severity.DEGRADED, "maintenance unconfirmed", NO_EVIDENCE);
      return;
    }
    cell.addIf(!trial.isConfirmed(), Severity.DEGRADED, "fault unconfirmed", NO_EVIDENCE);
    cell.addIf(
        commands.faultExitCode() != 0,
        Severity.DEGRADED,
        "the fault command failed",
        "exit code " + commands.faultExitCode());
    cell.addIf(
        commands.healExitCode() != 0,
        Severity.DEGRADED,
        "the heal command failed",
        "exit code " + commands.healExitCode());
  }

  @Override
  public ExperimentReport report() {
    return new AttachReporter();
  }
}
