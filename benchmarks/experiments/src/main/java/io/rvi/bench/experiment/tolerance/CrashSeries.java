package io.rvi.bench.experiment.tolerance;

import io.rvi.api.NodeId;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CrashVariant;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Step;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The crash trials of one repetition, each on a fresh cluster, and their raw files. */
final class CrashSeries {

  private final TrialContext context;
  private final LoadSpec loadSpec;
  private final int fork;
  private final boolean isColocated;
  private final StallTiming stalls;
  private final Cell cell;
  private final RepeatedCrashes trials;

  /** Further work on the cluster of the last trial, whose nodes are all running. */
  interface FollowUp {
    void run(Cluster cluster)
        throws StartException, TrialException, IOException, InterruptedException;
  }

  CrashSeries(
      TrialContext context,
      LoadSpec loadSpec,
      Cell cell,
      int fork,
      boolean isColocated,
      StallTiming stalls) {
    this.context = context;
    this.loadSpec = loadSpec;
    this.cell = cell;
    this.fork = fork;
    this.isColocated = isColocated;
    this.stalls = stalls;
    this.trials = new RepeatedCrashes(Machines.theory(cell, isColocated));
  }

  /**
   * Runs trials until they establish the number of tolerated crashes, or the repetition is declared
   * undecided.
   */
  void run(UnaryOperator<ClusterSpec> tuning, FollowUp followUp)
      throws StartException, TrialException, IOException, InterruptedException {
    try {
      while (!trials.isOver()) {
        runOnFreshCluster(tuning.apply(context.spec(cell).startingOften()), followUp);
      }
    } finally {
      giveLastTrialTheBaseName();
    }
  }

  private void runOnFreshCluster(ClusterSpec spec, FollowUp followUp)
      throws StartException, TrialException, IOException, InterruptedException {
    String name = CrashFiles.trialName(isColocated, trials.size() + 1);
    try (Cluster cluster = context.lab().start(spec)) {
      try {
        runTrial(cluster, name);
      } catch (TrialException | StartException e) {
        keepLogsAfter(e, cluster, name);
        throw e;
      }
      if (trials.isLatestUnexpected()) {
        keepLogs(cluster, name);
      }
      if (trials.isOver()) {
        followUp.run(cluster);
      }
    }
  }

  /**
   * Renames the last trial's files to the base name, which has no trial number. Code that reads a
   * bundle looks for a finding's files under that name.
   */
  private void giveLastTrialTheBaseName() throws IOException {
    String prefix = CrashFiles.trialName(isColocated, trials.size()) + ".";
    try (Stream<Path> files =
        Files.list(Objects.requireNonNull(file(prefix + "history").getParent()))) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        if (name.startsWith(prefix)) {
          String extension = name.substring(prefix.length());
          Files.move(file, file(CrashFiles.baseName(isColocated) + "." + extension));
        }
      }
    }
  }

  /** Returns the combined finding of the finished trials, or null if no trial has finished. */
  @Nullable CrashFinding finding() {
    return trials.size() == 0 ? null : trials.finding();
  }

  private void runTrial(Cluster cluster, String name)
      throws StartException, TrialException, IOException, InterruptedException {
    LoadSpec own = Loads.withRate(loadSpec, trials.rate(loadSpec.ratePerSecond()));
    Machines machines = new Machines(cluster, isColocated);
    CrashVariant variant = Variants.crash(fork, cell);
    CrashTrial.Result result =
        new CrashTrial(machines, cell, own, variant, context.seed(), stalls)
            .run(file(name + ".history"));
    trials.add(result.finding());
    Step step = new Step.CellStep(cell, fork);
    result.load().files().write(context.raw(), step, name, killsNs(result.finding()));
  }

  private void keepLogsAfter(Exception failure, Cluster cluster, String name) {
    try {
      keepLogs(cluster, name);
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  private void keepLogs(Cluster cluster, String name) throws IOException {
    for (NodeId node : cluster.nodes()) {
      Optional<String> log = cluster.logTail(node);
      if (log.isPresent()) {
        Files.writeString(file(name + "." + node + ".log"), Fleet.redact(log.get()));
      }
    }
  }

  private Path file(String name) throws IOException {
    return context.raw().file(new Step.CellStep(cell, fork), name);
  }

  /**
   * Returns the times at which replicas were killed, in nanoseconds since the start of the load.
   */
  private static List<Long> killsNs(CrashFinding found) {
    Stream<Long> alone = found.allKills().stream().map(CrashFinding.Kill::atMs);
    Stream<Long> together =
        Stream.ofNullable(found.crowds()).flatMap(List::stream).map(CrashFinding.Crowd::atMs);
    return Stream.concat(alone, together).map(atMs -> atMs * 1_000_000).toList();
  }
}
