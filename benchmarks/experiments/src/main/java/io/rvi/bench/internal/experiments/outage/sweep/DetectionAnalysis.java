package io.rvi.bench.internal.experiments.outage.sweep;

import io.rvi.bench.internal.analysis.ExperimentAnalysis;
import io.rvi.bench.internal.analysis.Subject;
import io.rvi.bench.internal.documents.ExperimentReport;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.judgements.RunVerdict;
import io.rvi.bench.internal.stored.meaning.Severity;
import java.util.Optional;

/** Judges the trials at each detection time. */
public final class DetectionAnalysis implements ExperimentAnalysis {
  public static final String NAME = "detection";
  public static final String PAUSE_KEY = "detectionPause";
  public static final String PAUSES_KEY = "detectionPauses";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Optional<Subject> subject() {
    return Optional.of(Subject.FALSE_ALARMS);
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    for (SweepFinding found : run.stored(NAME, SweepFinding.class)) {
      for (SweepFinding.Level level : found.levels()) {
        String where = "detection " + level.detectionMs() + " ms of " + found.cell();
        verdict
            .cell(NAME, found.cell(), where + ", cluster " + (found.fork() + 1))
            .addTrial(level.failure(), level.audit());
        long voids = level.kills().stream().filter(kill -> kill.gap() == null).count();
        verdict
            .cell(NAME, found.cell(), where)
            .addIf(voids > 0, Severity.DEGRADED, voids + " kills are void");
      }
    }
  }

  @Override
  public ExperimentReport report() {
    return new SweepReporter();
  }
}
