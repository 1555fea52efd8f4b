package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.api.NodeId;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.experiments.tolerance.analysis.CrashFiles;
import io.rvi.bench.internal.trial.TrialContext;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.internal.fleet.Fleet;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The crash trials of one repetition, each on a fresh cluster, and their raw files. */
public final class CrashSeries {
  private final TrialContext context;
  private final Shape shape;
  private final Step.CellStep step;
  private final boolean isColocated;
  private final RepeatedCrashes trials;

  /** Further work on the last trial's cluster, whose nodes are all running. */
  interface FollowUp {
    void run(Cluster cluster)
        throws StartException, TrialException, IOException, InterruptedException;
  }

  CrashSeries(TrialContext context, Shape shape, Step.CellStep step, boolean isColocated) {
    this.context = context;
    this.shape = shape;
    this.step = step;
    this.isColocated = isColocated;
    this.trials = new RepeatedCrashes(Machines.theory(step.cell(), isColocated));
  }

  /** Runs trials until the count is settled or undecided. */
  void run(ClusterSpec spec, FollowUp followUp)
      throws StartException, TrialException, IOException, InterruptedException {
    try {
      while (!trials.isOver()) {
        runOnFreshCluster(spec, followUp);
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

  /** Readers of a bundle expect the finding's own files under these names. */
  private void giveLastTrialTheBaseName() throws IOException {
    String prefix = CrashFiles.trialName(isColocated, trials.size()) + ".";
    try (Stream<Path> files =
        Files.list(Objects.requireNonNull(file(prefix + "history").getParent()))) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        if (name.startsWith(prefix)) {
          Files.move(
              file, file(CrashFiles.baseName(isColocated) + "." + name.substring(prefix.length())));
        }
      }
    }
  }

  /** What the finished trials show; null if there is none. */
  @Nullable CrashFinding finding() {
    return trials.size() == 0 ? null : trials.finding();
  }

  private void runTrial(Cluster cluster, String name)
      throws StartException, TrialException, IOException, InterruptedException {
    Cell cell = step.cell();
    Path history = file(name + ".history");
    CrashTrial.Result result =
        new CrashTrial(
                new Machines(cluster, isColocated),
                cell,
                shape,
                Variants.crash(step.fork(), cell),
                history,
                context.seed())
            .run(trials.rate(shape.ratePerSecond()));
    trials.add(result.finding());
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
    return context.raw().file(step, name);
  }

  /** When replicas were killed, in nanoseconds since the start of the load. */
  private static List<Long> killsNs(CrashFinding found) {
    Stream<Long> alone =
        Stream.concat(Stream.ofNullable(found.follower()), found.kills().stream())
            .map(CrashFinding.Kill::atMs);
    Stream<Long> together =
        Stream.ofNullable(found.crowds()).flatMap(List::stream).map(CrashFinding.Crowd::atMs);
    return Stream.concat(alone, together).map(atMs -> atMs * 1_000_000).toList();
  }
}
