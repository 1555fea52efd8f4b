package io.rvi.bench.experiment.durability;

import io.rvi.bench.finding.DurabilityFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Volumes;
import io.rvi.bench.os.LabException;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.DurabilityPlan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.trial.Replacements;
import io.rvi.bench.trial.StepWork;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.Capability;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Runs one durability step on a fresh cluster, with loop volumes if the event is a power loss. */
public final class DurabilityRun {
  private final TrialContext context;
  private final Step.DurabilityStep step;
  private final DurabilityPlan plan;
  private final Duration resumeMax;
  private DurabilityFinding.@Nullable Trial trial;
  private boolean isVoidBeforeFault;
  private boolean hasReadAllDisks;

  /** Prepares the step. */
  public DurabilityRun(
      TrialContext context, Step.DurabilityStep step, DurabilityPlan plan, Duration resumeMax) {
    this.context = context;
    this.step = step;
    this.plan = plan;
    this.resumeMax = resumeMax;
  }

  /** Runs the step. A failure is returned in the finding rather than thrown. */
  public DurabilityFinding run() throws InterruptedException {
    String failure = StepWork.failure(this::measureAndReplace);
    return new DurabilityFinding(
        step.cell().name(), step.event(), step.fork(), context.seed(), trial, failure);
  }

  private void measureAndReplace()
      throws StartException, TrialException, IOException, InterruptedException {
    Replacements replacements =
        new Replacements(context, step, DurabilityAnalysis.NAME, step.cell(), step.event().label());
    Path history = context.raw().file(step, DurabilityTrial.HISTORY);
    while (trial == null) {
      try {
        trial = measure(Objects.requireNonNull(history.getParent()));
      } catch (StartException | TrialException | LabException e) {
        if (!isVoidBeforeFault || !replace(replacements, String.valueOf(e.getMessage()), history)) {
          throw e;
        }
      }
    }
  }

  /** A void attempt has no live scan, so only the disks can show that it lost no record. */
  private boolean replace(Replacements replacements, String reason, Path history) {
    return hasReadAllDisks
        ? replacements.replaceAfterReadingDisks(reason, history)
        : replacements.replace(reason, history);
  }

  private DurabilityFinding.Trial measure(Path directory)
      throws StartException, TrialException, IOException, InterruptedException {
    ClusterSpec spec = context.spec(step.cell()).startingOften();
    Map<String, String> settings = new TreeMap<>(spec.settings());
    settings.putAll(settings(step.event()));
    spec = spec.withSettings(settings);
    if (step.event().takesPower()) {
      spec = spec.withVolumes(Volumes.LOOP_MOUNTS);
    }
    isVoidBeforeFault = false;
    hasReadAllDisks = false;
    try (Cluster cluster = start(spec)) {
      if (!cluster.backend().capabilities().contains(Capability.OFFLINE_READING)) {
        throw new TrialException(
            "backend " + step.cell().backend() + " cannot read a stopped replica", null);
      }
      DurabilityTrial attempt =
          new DurabilityTrial(cluster, step, plan, resumeMax, directory, context.seed());
      try {
        return attempt.run();
      } finally {
        isVoidBeforeFault = attempt.isVoidBeforeFault();
        hasReadAllDisks = attempt.hasReadAllDisks();
      }
    }
  }

  private Cluster start(ClusterSpec spec) throws StartException {
    try {
      return context.lab().start(spec);
    } catch (StartException e) {
      // A setting that was refused once would be refused again.
      isVoidBeforeFault = e.kind() != StartException.Kind.CONFIGURATION;
      throw e;
    }
  }

  /** Returns the settings that the event requires. They override the cell's settings. */
  private static Map<String, String> settings(DurabilityEvent event) {
    return switch (event) {
      case UNCLEAN_ELECTION -> Map.of("unclean.leader.election.enable", "true");
      case TRUNCATION -> Map.of("truncation", "high-watermark");
      default -> Map.of();
    };
  }
}
