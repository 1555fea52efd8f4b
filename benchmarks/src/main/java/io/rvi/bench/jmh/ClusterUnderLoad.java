package io.rvi.bench.jmh;

import io.rvi.bench.experiment.jmh.Labels;
import io.rvi.bench.experiment.outage.OutageCluster;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.trial.Replacements;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A cluster under open-loop load, into which events are injected. JMH skips the teardown after a
 * failure, so a method that throws stops the cluster first.
 */
final class ClusterUnderLoad {
  /** The seed for choosing which node fails and how long to sleep before each event. */
  private static final long SEED = 1;

  private final String cellName;
  private final Path history;
  private final Lab lab;

  /** Null once the cluster has been stopped. */
  private @Nullable OutageCluster cluster;

  /** Starts the cluster and its load. */
  ClusterUnderLoad(ClusterParams params, int ratePerSecond, Duration resumeMax) throws Exception {
    Cell cell = params.cell();
    cellName = cell.name();
    // Do not create the file: the history writer rejects an existing one.
    history = params.base().resolve("outage-" + UUID.randomUUID() + ".history");
    lab = params.openLab();
    try {
      cluster =
          OutageCluster.start(
              lab, cell, UnaryOperator.identity(), ratePerSecond, resumeMax, history, SEED);
    } catch (Exception e) {
      cleanUp();
      throw e;
    }
  }

  /** Runs a trial without a fault, and returns its longest gap between acknowledgements. */
  Optional<OutageFinding.Gap> healthyGap() throws Exception {
    return Optional.ofNullable(orStop(() -> running().trial(OutageEvent.NONE)).gap());
  }

  /**
   * Injects an event, and returns a trial that has a setup and a gap. Throws if the trial is
   * invalid, for example because the event had no effect, or if writes do not resume.
   */
  OutageFinding.Trial inject(OutageEvent event) throws Exception {
    return orStop(() -> requireResumed(replacingVoidTrials(event)));
  }

  private OutageFinding.Trial replacingVoidTrials(OutageEvent event)
      throws TrialException, StartException, InterruptedException {
    List<String> replaced = new ArrayList<>();
    Predicate<String> replaces =
        reason -> replaced.size() < Replacements.MAX && replaced.add(reason);
    OutageFinding.Trial trial = running().trial(event, replaces);
    replaced.forEach(reason -> System.out.printf("%n# replaced a void trial: %s%n", reason));
    if (!replaced.isEmpty()) {
      TrialFigures.count(Labels.REPLACED, replaced.size(), "trials");
    }
    return trial;
  }

  private static OutageFinding.Trial requireResumed(OutageFinding.Trial trial) {
    OutageFinding.Gap gap = trial.gap();
    if (gap == null || !gap.ended()) {
      throw new IllegalStateException(
          trial.event().label()
              + ": "
              + (gap == null ? trial.voidBecause() : "writes did not resume"));
    }
    return trial;
  }

  /** Checks the records even after a failure, because a lost record matters more. */
  private OutageFinding.Trial orStop(Callable<OutageFinding.Trial> trial) throws Exception {
    try {
      return trial.call();
    } catch (TrialException | StartException | RuntimeException e) {
      stopAfter(e);
      throw e;
    }
  }

  private OutageCluster running() {
    return Objects.requireNonNull(cluster, "the cluster was stopped");
  }

  /**
   * Stops the load, checks its acknowledged records, stops the cluster and deletes the history.
   * Throws if the check or the cleanup fails. A second call does nothing.
   */
  void stop() throws Exception {
    if (cluster == null) {
      return;
    }
    try (OutageCluster ending = cluster) {
      JmhAudit.requireRecords(cellName, ending.end().audit());
    } finally {
      cluster = null;
      cleanUp();
    }
  }

  private void stopAfter(Exception failure) throws InterruptedException {
    try {
      stop();
    } catch (InterruptedException e) {
      e.addSuppressed(failure);
      throw e;
    } catch (Exception e) {
      failure.addSuppressed(e);
    }
  }

  private void cleanUp() throws IOException {
    try (lab) {
      Files.deleteIfExists(history);
    }
  }
}
