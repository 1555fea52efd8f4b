package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.api.NodeId;
import io.rvi.bench.analysis.internal.Loads;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.experiment.CrashVariant;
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
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The crash trials of one repetition, each on a fresh cluster, and their raw files. */
public final class CrashSeries {
  /** The rate of each topic on a shared cluster, which must carry all of them on cold JVMs. */
  private static final double SHARED_RATE_PER_SECOND_MAX = 50;

  private final TrialContext context;
  private final Shape shape;
  private final int fork;
  private final boolean isColocated;
  private final Map<Cell, RepeatedCrashes> trials = new LinkedHashMap<>();

  /** Further work on the cluster of a cell's last trial, whose nodes are all running. */
  interface FollowUp {
    /** Called only for a cell that has a replica on every node. */
    void run(Cell cell, Cluster cluster)
        throws StartException, TrialException, IOException, InterruptedException;
  }

  /** {@code cells} share their clusters; the narrowest comes first. */
  CrashSeries(TrialContext context, Shape shape, List<Cell> cells, int fork, boolean isColocated) {
    this.context = context;
    this.shape = shape;
    this.fork = fork;
    this.isColocated = isColocated;
    cells.forEach(
        cell -> trials.put(cell, new RepeatedCrashes(Machines.theory(cell, isColocated))));
  }

  /** Runs trials until every count is settled or undecided. Only open counts are repeated. */
  void run(UnaryOperator<ClusterSpec> tuning, FollowUp followUp)
      throws StartException, TrialException, IOException, InterruptedException {
    try {
      for (List<Cell> open = open(); !open.isEmpty(); open = open()) {
        runOnFreshCluster(open, tuning, followUp);
      }
    } finally {
      for (Cell cell : trials.keySet()) {
        giveLastTrialTheBaseName(cell);
      }
    }
  }

  /** The cells that need a further trial; after a failure, those that it concerns. */
  List<Cell> open() {
    return trials.keySet().stream().filter(cell -> !trials(cell).isOver()).toList();
  }

  private RepeatedCrashes trials(Cell cell) {
    return Objects.requireNonNull(trials.get(cell));
  }

  private void runOnFreshCluster(
      List<Cell> cells, UnaryOperator<ClusterSpec> tuning, FollowUp followUp)
      throws StartException, TrialException, IOException, InterruptedException {
    Cell widest = cells.get(cells.size() - 1);
    // A cell that is still open has been in every trial.
    String name = CrashFiles.trialName(isColocated, trials(widest).size() + 1);
    try (Cluster cluster =
        context.lab().start(tuning.apply(context.spec(widest).startingOften()))) {
      try {
        runTrial(cluster, cells, name);
      } catch (TrialException | StartException e) {
        keepLogsAfter(e, cluster, widest, name);
        throw e;
      }
      for (Cell cell : cells) {
        if (trials(cell).isLatestUnexpected()) {
          keepLogs(cluster, cell, name);
        }
      }
      if (trials(widest).isOver()) {
        followUp.run(widest, cluster);
      }
    }
  }

  /** Readers of a bundle expect the finding's own files under these names. */
  private void giveLastTrialTheBaseName(Cell cell) throws IOException {
    String prefix = CrashFiles.trialName(isColocated, trials(cell).size()) + ".";
    try (Stream<Path> files =
        Files.list(Objects.requireNonNull(file(cell, prefix + "history").getParent()))) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        if (name.startsWith(prefix)) {
          String extension = name.substring(prefix.length());
          Files.move(file, file(cell, CrashFiles.baseName(isColocated) + "." + extension));
        }
      }
    }
  }

  /** What a cell's finished trials show; null if there is none. */
  @Nullable CrashFinding finding(Cell cell) {
    return trials(cell).size() == 0 ? null : trials(cell).finding();
  }

  private void runTrial(Cluster cluster, List<Cell> cells, String name)
      throws StartException, TrialException, IOException, InterruptedException {
    List<CrashTrial.Subject> subjects = new ArrayList<>();
    double rate = shape.ratePerSecond();
    for (Cell cell : cells) {
      subjects.add(new CrashTrial.Subject(cell, file(cell, name + ".history")));
      rate = trials(cell).rate(rate);
    }
    Shape own =
        Loads.withRate(shape, cells.size() > 1 ? Math.min(rate, SHARED_RATE_PER_SECOND_MAX) : rate);
    CrashVariant variant = Variants.crash(fork, cells.get(0));
    List<CrashTrial.Result> results = new ArrayList<>();
    try {
      new CrashTrial(new Machines(cluster, isColocated), subjects, own, variant, context.seed())
          .run(results::add);
    } finally {
      for (CrashTrial.Result result : results) {
        trials(result.cell()).add(result.finding());
        Step step = new Step.CellStep(result.cell(), fork);
        result.load().files().write(context.raw(), step, name, killsNs(result.finding()));
      }
    }
  }

  private void keepLogsAfter(Exception failure, Cluster cluster, Cell cell, String name) {
    try {
      keepLogs(cluster, cell, name);
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  private void keepLogs(Cluster cluster, Cell cell, String name) throws IOException {
    for (NodeId node : cluster.nodes()) {
      Optional<String> log = cluster.logTail(node);
      if (log.isPresent()) {
        Files.writeString(file(cell, name + "." + node + ".log"), Fleet.redact(log.get()));
      }
    }
  }

  private Path file(Cell cell, String name) throws IOException {
    return context.raw().file(new Step.CellStep(cell, fork), name);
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
