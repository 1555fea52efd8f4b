package io.rvi.bench.doctor;

import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.doctor.PreflightChecks.Grade;
import io.rvi.bench.doctor.PreflightChecks.Result;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.run.Agenda;
import io.rvi.bench.run.IdleRetention;
import io.rvi.bench.run.LogHeap;
import io.rvi.bench.run.PlannedClusters;
import io.rvi.bench.run.PlannedLoad;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.run.RetainedLog;
import io.rvi.spi.server.ServerBackend;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Warns if a load may exhaust the heap, the disk or a backend's quota, or end before retention
 * deletes anything. It warns instead of failing because the estimate is uncertain: batching and
 * warm-ups depend on the machine, and a rate sweep may stop early.
 */
public record LogGrowthCheck(Agenda<?> agenda, Remedies remedies) {

  /**
   * What a command's user can do instead of lowering the load.
   *
   * @param ownHeap how to get more heap for embedded nodes
   * @param nodeHeap how to get more heap for nodes that have their own JVMs
   * @param directory the option that chooses the directory for the nodes' data
   */
  public record Remedies(String ownHeap, String nodeHeap, String directory) {}

  /** Returns the check of a run's loads. */
  public static LogGrowthCheck of(PlannedRun run) {
    return new LogGrowthCheck(
        run.agenda(),
        new Remedies(
            "set topology=processes and latencyInOneJvm=false", "raise nodeHeap", "-P work"));
  }

  /**
   * Returns the warnings for this machine. The disks of other hosts are not checked, because their
   * sizes are unknown here.
   */
  public List<Result> results() {
    List<Result> results = new ArrayList<>();
    heap(Runtime.getRuntime().maxMemory()).ifPresent(results::add);
    quota().ifPresent(results::add);
    disk(directory -> BundleWriter.nearestExisting(directory).toFile().getUsableSpace())
        .ifPresent(results::add);
    retention().forEach(text -> results.add(new Result("retention", Grade.POOR, text)));
    return results;
  }

  /** Returns the warnings about a retention that may not take effect within the loads. */
  List<String> retention() {
    return IdleRetention.warnings(logs().map(LogHeap::log).toList());
  }

  /**
   * Returns a warning if a load would exhaust a node's heap, or empty if every load fits. {@code
   * ownHeapBytes} is the heap size of this JVM, which embedded nodes share, and a fork inherits.
   */
  Optional<Result> heap(long ownHeapBytes) {
    return logs()
        .filter(
            heap ->
                heap.bytes() > (heap.load().isEmbedded() ? ownHeapBytes : agenda.nodeHeapBytes()))
        .max(Comparator.comparingDouble(LogHeap::bytes))
        .map(heap -> heap.warning(heap.load().isEmbedded() ? remedies.ownHeap : remedies.nodeHeap))
        .map(LogGrowthCheck::warning);
  }

  /**
   * Returns a warning if the clusters that run together would fill the disk, or empty if they all
   * fit.
   */
  Optional<Result> disk(ToLongFunction<Path> freeBytes) {
    return agenda
        .clusters()
        .sorted(
            Comparator.comparingDouble((PlannedClusters one) -> diskNeeded(one.logs())).reversed())
        .flatMap(
            one ->
                one
                    .directory()
                    .flatMap(place -> disk(one.logs(), place, freeBytes.applyAsLong(place)))
                    .stream())
        .findFirst();
  }

  private Optional<Result> disk(List<LogHeap> together, Path directory, long freeBytes) {
    if (diskNeeded(together) <= freeBytes) {
      return Optional.empty();
    }
    LogHeap largest =
        Collections.max(together, Comparator.comparingDouble(one -> diskNeeded(List.of(one))));
    List<String> backends = together.stream().map(one -> one.load().backend()).distinct().toList();
    String text =
        String.format(
            Locale.ROOT,
            "%s would fill the disk%s: %s, so %s replicas need about %d MiB, and %s has %d MiB free;"
                + " %sset %s=DIR to a larger disk, or lower recordBytes, %s",
            largest.load().backend(),
            backends.size() == 1 ? "" : " that " + Sentence.names(backends.stream()) + " share",
            largest.log().cause(),
            backends.size() == 1 ? "its" : "all",
            mebibytes(diskNeeded(together)),
            directory,
            freeBytes >> 20,
            together.stream()
                .map(one -> one.log().remedy())
                .filter(remedy -> !remedy.isEmpty())
                .findFirst()
                .orElse(""),
            remedies.directory,
            largest.load().keys());
    return Optional.of(warning(text));
  }

  /** Returns a warning if a load would exceed the bytes that its backend lets a server store. */
  Optional<Result> quota() {
    return logs().flatMap(one -> quota(one.log()).stream()).findFirst();
  }

  private static Optional<Result> quota(RetainedLog log) {
    PlannedLoad load = log.load();
    if (!(Lab.backend(load.backend()) instanceof ServerBackend backend)) {
      return Optional.empty();
    }
    double needed = log.bytes() * load.cells().size();
    return backend
        .storageQuota()
        .filter(key -> needed > log.settings().get(key))
        .map(
            key ->
                warning(
                    String.format(
                        Locale.ROOT,
                        "%s would fill its quota of %d MiB: %s, so each server needs at least %d"
                            + " MiB; %sraise %s.%s, or lower recordBytes, %s",
                        load.backend(),
                        log.settings().get(key) >> 20,
                        log.cause(),
                        mebibytes(needed),
                        log.remedy(),
                        load.backend(),
                        key.key(),
                        load.keys())));
  }

  private Stream<LogHeap> logs() {
    return agenda.clusters().flatMap(one -> one.logs().stream());
  }

  private static double diskNeeded(List<LogHeap> together) {
    return together.stream().mapToDouble(one -> one.log().bytes() * one.load().replicas()).sum();
  }

  private static long mebibytes(double bytes) {
    return (long) Math.ceil(bytes / (1 << 20));
  }

  private static Result warning(String text) {
    return new Result("log growth", Grade.POOR, text);
  }
}
