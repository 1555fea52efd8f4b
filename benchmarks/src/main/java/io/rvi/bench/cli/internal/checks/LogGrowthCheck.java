package io.rvi.bench.cli.internal.checks;

import io.rvi.bench.cli.internal.checks.PreflightChecks.Grade;
import io.rvi.bench.cli.internal.checks.PreflightChecks.Result;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.engine.Experiments;
import io.rvi.bench.internal.engine.IdleRetention;
import io.rvi.bench.internal.engine.LogHeap;
import io.rvi.bench.internal.engine.PlannedLoad;
import io.rvi.bench.internal.engine.PlannedLoad.Phase;
import io.rvi.bench.internal.engine.PlannedLoad.Unpaced;
import io.rvi.bench.internal.engine.PlannedRun;
import io.rvi.bench.internal.engine.RetainedLog;
import io.rvi.bench.internal.engine.Trial;
import io.rvi.bench.internal.figures.Groups;
import io.rvi.bench.internal.figures.Pairing;
import io.rvi.bench.internal.figures.SharedClusters;
import io.rvi.bench.internal.stored.plan.Layouts;
import io.rvi.bench.internal.trial.Estimates;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.result.BundleWriter;
import io.rvi.spi.Settings;
import io.rvi.spi.server.ServerBackend;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Warns if a load may exhaust the heap, the disk or a backend's quota, or end before retention
 * deletes anything. It warns instead of failing because the estimate is uncertain: batching and
 * warm-ups depend on the machine, and a rate sweep may stop early.
 */
public record LogGrowthCheck(PlannedRun run) {
  private static final String LOAD_KEYS = "ratePerSecond, duration or warmup";

  /**
   * Returns the warnings for this machine. The disks of other hosts are not checked, because their
   * sizes are unknown here.
   */
  public List<Result> results() {
    List<Result> results = new ArrayList<>();
    heap(Runtime.getRuntime().maxMemory()).ifPresent(results::add);
    quota().ifPresent(results::add);
    if (!run.config().topology().isRemote()) {
      disk(BundleWriter.nearestExisting(run.config().work()).toFile().getUsableSpace())
          .ifPresent(results::add);
    }
    retention().forEach(text -> results.add(new Result("retention", Grade.POOR, text)));
    return results;
  }

  /** Returns the warnings about a retention that may not take effect within the loads. */
  List<String> retention() {
    return IdleRetention.warnings(loads().flatMap(List::stream).map(this::log).toList());
  }

  /**
   * Returns a warning if a load would exhaust a node's heap, or empty if every load fits. {@code
   * ownHeapBytes} is the heap size of this JVM, which embedded nodes share.
   */
  Optional<Result> heap(long ownHeapBytes) {
    return loads()
        .flatMap(List::stream)
        .map(
            load ->
                new LogHeap(
                    load, Layouts.of(run.plan().shape()), run.config().settingsOf(load.backend())))
        .filter(
            heap ->
                heap.bytes() > (heap.load().isEmbedded() ? ownHeapBytes : run.config().heapBytes()))
        .max(Comparator.comparingDouble(LogHeap::bytes))
        .map(
            heap ->
                heap.warning(
                    heap.load().isEmbedded()
                        ? "set topology=processes and latencyInOneJvm=false"
                        : "raise nodeHeap"))
        .map(LogGrowthCheck::warning);
  }

  /**
   * Returns a warning if the clusters that run together would fill the disk, or empty if they all
   * fit. Clusters are deleted before the next ones start.
   */
  Optional<Result> disk(long freeBytes) {
    return loads()
        .filter(together -> diskNeeded(together) > freeBytes)
        .max(Comparator.comparingDouble(this::diskNeeded))
        .map(together -> warning(diskText(together, freeBytes)));
  }

  private String diskText(List<PlannedLoad> together, long freeBytes) {
    PlannedLoad largest =
        Collections.max(together, Comparator.comparingDouble(load -> diskNeeded(List.of(load))));
    List<String> backends = together.stream().map(PlannedLoad::backend).distinct().toList();
    return String.format(
        Locale.ROOT,
        "%s would fill the disk%s: %s, so %s replicas need about %d MiB, and %s has %d MiB free;"
            + " %sset -P work=DIR to a larger disk, or lower recordBytes, %s",
        largest.backend(),
        backends.size() == 1 ? "" : " that " + Sentence.names(backends.stream()) + " share",
        log(largest).cause(),
        backends.size() == 1 ? "its" : "all",
        mebibytes(diskNeeded(together)),
        run.config().work(),
        freeBytes >> 20,
        together.stream()
            .map(load -> log(load).remedy())
            .filter(remedy -> !remedy.isEmpty())
            .findFirst()
            .orElse(""),
        largest.keys());
  }

  /** Returns a warning if a load would exceed the bytes that its backend lets a server store. */
  Optional<Result> quota() {
    return loads().flatMap(List::stream).flatMap(load -> quota(load).stream()).findFirst();
  }

  private Optional<Result> quota(PlannedLoad load) {
    if (!(Lab.backend(load.backend()) instanceof ServerBackend backend)) {
      return Optional.empty();
    }
    double needed = log(load).bytes() * load.cells().size();
    Settings settings = run.config().settingsOf(load.backend());
    return backend
        .storageQuota()
        .filter(key -> needed > settings.get(key))
        .map(
            key ->
                warning(
                    String.format(
                        Locale.ROOT,
                        "%s would fill its quota of %d MiB: %s, so each server needs at least %d"
                            + " MiB; %sraise %s.%s, or lower recordBytes, %s",
                        load.backend(),
                        settings.get(key) >> 20,
                        log(load).cause(),
                        mebibytes(needed),
                        log(load).remedy(),
                        load.backend(),
                        key.key(),
                        load.keys())));
  }

  /** Returns the run's loads, grouped by the clusters that are up at the same time. */
  private Stream<List<PlannedLoad>> loads() {
    return Stream.concat(
        run.trials().stream().flatMap(this::loadsOf),
        Experiments.collect(one -> one.loadsAtOwnRates(run.plan())).stream().map(List::of));
  }

  private Stream<List<PlannedLoad>> loadsOf(Trial trial) {
    Plan plan = run.plan();
    double duration = Estimates.seconds(run.config().value(RunKeys.DURATION));
    if (trial.step() instanceof Step.LoadStep step) {
      // Record sizes take turns, each on its own clusters.
      return Groups.by(step.cells(), Cell::recordBytes).stream()
          .map(
              ofSize ->
                  Groups.by(ofSize, new SharedClusters(plan)::clusterOf).stream()
                      .map(cells -> ofLatency(cells, duration))
                      .toList());
    }
    if (trial.step() != null || Experiments.of(trial).replacedKeys().containsKey("duration")) {
      return Stream.empty();
    }
    // Some trials end as soon as their last event, such as a crash, is over. They may be shorter
    // than the configured duration.
    double seconds = Math.min(duration, trial.task().seconds());
    return trial.cells().stream().map(cell -> List.of(atRunRate(cell, seconds)));
  }

  /**
   * Plans a load of the latency experiment. Topics that share JVMs are warmed up alternately, so
   * each topic gets only a part of the warm-up time.
   */
  private PlannedLoad ofLatency(List<Cell> cells, double seconds) {
    Shape shape = run.plan().shape();
    Cell widest = cells.get(0);
    boolean isEmbedded = Pairing.isInOneJvm(run.plan()) || widest.topology() == Topology.EMBEDDED;
    double warmUp =
        isEmbedded ? Estimates.warmUpInOneJvm(shape, widest) : Estimates.warmUp(shape, widest);
    return new PlannedLoad(
        cells,
        List.of(Phase.of(shape, warmUp / cells.size() + seconds)),
        Unpaced.ofWarmUp(shape.warmUpLimits(), warmUp, cells.size())
            .plus(Estimates.seconds(shape.saturation())),
        isEmbedded,
        LOAD_KEYS);
  }

  /** Plans the load of another experiment, which never sends its appends in groups. */
  private PlannedLoad atRunRate(Cell cell, double seconds) {
    Shape shape = run.plan().shape();
    double warmUp = Estimates.warmUp(shape, cell);
    return new PlannedLoad(
        List.of(cell),
        List.of(new Phase(shape.ratePerSecond(), 1, warmUp + seconds)),
        Unpaced.ofWarmUp(shape.warmUpLimits(), warmUp, 1),
        cell.topology() == Topology.EMBEDDED,
        LOAD_KEYS);
  }

  private double diskNeeded(List<PlannedLoad> together) {
    return together.stream().mapToDouble(load -> log(load).bytes() * load.replicas()).sum();
  }

  private RetainedLog log(PlannedLoad load) {
    return new RetainedLog(
        load, Layouts.of(run.plan().shape()).partitions(), run.config().settingsOf(load.backend()));
  }

  private static long mebibytes(double bytes) {
    return (long) Math.ceil(bytes / (1 << 20));
  }

  private static Result warning(String text) {
    return new Result("log growth", Grade.POOR, text);
  }
}
