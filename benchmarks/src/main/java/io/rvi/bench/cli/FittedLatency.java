package io.rvi.bench.cli;

import io.rvi.api.Flush;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.figure.MeasuredSystem;
import io.rvi.bench.model.Protocol;
import io.rvi.bench.model.Scenario;
import io.rvi.bench.predict.Estimate;
import io.rvi.bench.predict.LatencyModel;
import io.rvi.bench.predict.ModelledDesign;
import io.rvi.bench.predict.Overhead;
import io.rvi.bench.predict.ScenarioFile;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.upgrade.RecordedConditions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The latencies predicted for a scenario, including the overheads that a bundle measured. A
 * scenario is the deployment that the user describes, and an overhead is the latency that a backend
 * adds to what theory predicts. {@code predict --json} prints this record directly, so the names of
 * its components are part of the API.
 *
 * @param bundle the bundle's key, {@code rvi:<hex>}
 * @param standing the bundle's validity, and any caveats that apply to all its latencies
 * @param ratePerSecond the rate at which the overheads were measured
 * @param latencies the predicted latencies, sorted by replica count, and then by ascending median
 * @param unmeasuredReplicas the scenario's replica counts for which the bundle measured no overhead
 *     with the scenario's flush setting
 * @param systems the implementation and transport that ran under each backend's name
 * @param processor the CPU model on which they ran; empty if they ran on several hosts
 */
record FittedLatency(
    String bundle,
    String standing,
    double ratePerSecond,
    List<Row> latencies,
    List<Integer> unmeasuredReplicas,
    List<MeasuredSystem> systems,
    String processor) {

  /**
   * The latency of one backend at one replica count.
   *
   * @param p50Ms the median; this and {@code p99Ms} are null if the rate cannot be sustained
   * @param atLeast whether the latencies are only lower bounds; see {@link Estimate#atLeast}
   * @param cell the cell in which the overhead was measured
   * @param marks the warning marks on the measured percentiles
   */
  record Row(
      String backend,
      Protocol protocol,
      int replicas,
      @Nullable Double p50Ms,
      @Nullable Double p99Ms,
      boolean atLeast,
      double overheadP50Ms,
      double overheadP99Ms,
      String cell,
      List<Mark> marks) {}

  static FittedLatency of(LatencyModel model, ScenarioFile given) throws BundleException {
    Scenario scenario = given.scenario();
    Flush flush = Flush.valueOf(scenario.load().persistence().name());
    List<String> backends =
        model.overheads().stream()
            .map(one -> one.cell().backend())
            .filter(given.deployment()::includes)
            .distinct()
            .toList();
    List<Row> rows = new ArrayList<>();
    List<Integer> unmeasured = new ArrayList<>();
    for (int replicas : given.replicas()) {
      int minInSync = scenario.minInSync().orElse(replicas / 2 + 1);
      List<Row> found =
          backends.stream()
              .map(backend -> new ModelledDesign(backend, replicas, minInSync, flush, 0))
              .flatMap(design -> model.overhead(design).stream())
              .map(overhead -> row(overhead, scenario))
              .sorted(
                  Comparator.comparingDouble(
                      row -> row.p50Ms() == null ? Double.POSITIVE_INFINITY : row.p50Ms()))
              .toList();
      rows.addAll(found);
      if (found.isEmpty()) {
        unmeasured.add(replicas);
      }
    }
    RecordedConditions measured = RecordedConditions.read(model.bundle());
    return new FittedLatency(
        BundleText.key(model.bundle()),
        BundleText.standing(model.bundle()),
        model.ratePerSecond(),
        rows,
        unmeasured,
        rows.stream().map(Row::backend).distinct().map(measured::system).toList(),
        measured.processor());
  }

  private static Row row(Overhead overhead, Scenario scenario) {
    // A scenario says only whether fetches are pipelined, not how many may be in flight. If they
    // are pipelined, assume no limit.
    boolean isPipelined =
        overhead.protocol() == Protocol.IN_SYNC_SET && scenario.delays().isFetchPipelined();
    Optional<Estimate> estimate =
        (isPipelined ? overhead.withWindow(Integer.MAX_VALUE) : overhead)
            .addedTo(scenario.load(), scenario.delays());
    return new Row(
        overhead.cell().backend(),
        overhead.protocol(),
        overhead.cell().replicas(),
        estimate.map(Estimate::p50Ms).orElse(null),
        estimate.map(Estimate::p99Ms).orElse(null),
        estimate.filter(Estimate::atLeast).isPresent(),
        overhead.p50Ms(),
        overhead.p99Ms(),
        overhead.cell().name(),
        Mark.union(overhead.measuredP50().marks(), overhead.measuredP99().marks()));
  }
}
