package io.rvi.bench.internal.experiments.latency;

import io.rvi.api.Flush;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.internal.marks.ConditionMarks;
import io.rvi.bench.experiment.internal.marks.Warning;
import io.rvi.bench.internal.analysis.ExperimentAnalysis;
import io.rvi.bench.internal.analysis.Subject;
import io.rvi.bench.internal.documents.ExperimentReport;
import io.rvi.bench.internal.figures.CellFilter;
import io.rvi.bench.internal.figures.CellWarnings;
import io.rvi.bench.internal.figures.DecisionTables;
import io.rvi.bench.internal.figures.LoadFigures;
import io.rvi.bench.internal.figures.Pairing;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.figures.description.Measurement;
import io.rvi.bench.internal.judgements.CellVerdict;
import io.rvi.bench.internal.judgements.RunVerdict;
import io.rvi.bench.internal.stored.meaning.Severity;
import io.rvi.bench.internal.stored.plan.LoadLevel;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Optional;

/** Judges the latency loads of the cells in the grid. */
public final class LatencyAnalysis implements ExperimentAnalysis {
  /** The experiment's name in the {@code experiment} setting. */
  public static final String NAME = "latency";

  /** Returns the base name, without extension, of the files that hold a load level's operations. */
  public static String file(LoadLevel level) {
    return level == LoadLevel.BASE ? NAME : NAME + "." + LatencyReporter.HIGH_RATE;
  }

  /** Returns the file name prefix of a load level's pause logs. */
  public static String pauseLogs(LoadLevel level) {
    return level == LoadLevel.BASE ? "" : file(level) + ".";
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Optional<Subject> subject() {
    return Optional.of(Subject.LATENCY);
  }

  @Override
  public boolean usesWorkloadKeys() {
    return true;
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    run.derived(LatencyVerdicts.class, LatencyVerdicts::new).problems().forEach(verdict::add);
    for (CellFinding found : run.findings().cells()) {
      verdict.cell(name(), found.cell(), found.cell()).addConsumers(found.load());
    }
    for (Cell cell : run.plan().cells()) {
      List<LoadFinding> loads = CellFilter.found(run.findings(), cell, CellFinding::load);
      CellVerdict own = verdict.cell(name(), cell.name(), cell.name());
      own.addAudits(loads, "repetitions");
      own.addIfApart(Pairing.wasApart(run.plan(), run.findings(), cell));
      // Running in one JVM degrades a bundle, except for a preview, which cannot be cited anyway.
      own.addIf(
          !loads.isEmpty()
              && Pairing.isInOneJvm(run.plan())
              && !DecisionTables.isPreview(run.plan()),
          Severity.DEGRADED,
          CellWarnings.ONE_JVM);
      judgeHighRate(run, cell, verdict);
    }
  }

  /**
   * Judges a cell's loads at the high rate. Warning marks on the median degrade the bundle, as at
   * the base rate. The exception is a design that exhausts the CPUs by itself. At the high rate
   * that is a valid result, so its figures are marked but the bundle is not degraded.
   */
  private void judgeHighRate(RunData run, Cell cell, RunVerdict verdict) {
    List<LoadFinding> loads = run.findings().loads(cell.name(), LoadLevel.HIGH);
    if (loads.isEmpty()) {
      return;
    }
    String where = cell.name() + " at " + Measurement.rate(loads.get(0).targetPerSecond());
    CellVerdict own = verdict.cell(name(), cell.name(), where).part(LatencyReporter.HIGH_RATE);
    own.addAudits(loads, "repetitions");
    loads.forEach(own::addConsumers);
    List<Mark> marks = new LoadFigures(run.plan()).percentile(loads, LoadFinding::p50).marks();
    CellWarnings.missedRate(run.plan(), loads)
        .ifPresent(missed -> own.addIf(true, Severity.DEGRADED, missed));
    for (Warning warning : ConditionMarks.of(loads, "repetitions", true)) {
      own.addIf(
          marks.contains(warning.mark()) && warning.mark() != Mark.CPU_STARVED,
          Severity.DEGRADED,
          warning);
    }
    boolean judgesSteal = cell.flush() == Flush.NONE || !hasHighRateWithoutFsync(run);
    List<Warning> withheld =
        loads.stream()
            .flatMap(load -> ConditionMarks.ofWithheldCpu(load, judgesSteal).stream())
            .toList();
    if (2 * withheld.size() >= loads.size()) {
      own.addIf(true, Severity.DEGRADED, withheld.get(0));
    }
  }

  /**
   * Whether any design without fsync ran at the high rate. If so, only the steal time of such
   * designs is judged. A hypervisor may emulate the disk on the guest's cores, so that thousands of
   * fsyncs per second appear as steal time. Designs without fsync are measured in alternation with
   * the others, so their steal time shows whether another guest took the CPUs. Such interference
   * degrades the bundle.
   */
  private static boolean hasHighRateWithoutFsync(RunData run) {
    return run.plan().cells().stream()
        .filter(cell -> cell.flush() == Flush.NONE)
        .anyMatch(cell -> !run.findings().loads(cell.name(), LoadLevel.HIGH).isEmpty());
  }

  @Override
  public ExperimentReport report() {
    return new LatencyReporter();
  }
}
