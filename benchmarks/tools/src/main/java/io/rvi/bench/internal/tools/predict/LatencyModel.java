package io.rvi.bench.internal.tools.predict;

import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.stored.RunFiles;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Append latency on other networks and disks: what theory expects there, plus the {@link Overhead}
 * that each implementation had in one bundle. No parameter comes from a run over delayed links, so
 * such runs can check the model.
 *
 * <p>Estimates hold for the bundle's rate, record size and processors, with one partition, all
 * replicas healthy and the client beside the leader. The model leaves out:
 *
 * <ul>
 *   <li>waits for room in the client's window or in a replication window above 1, and Kafka's
 *       serial handling of a connection's requests. Estimates for which these matter are marked
 *       {@link Estimate#atLeast}; for another product, that is as soon as appends overlap.
 *   <li>followers at different distances, a slow follower, packet loss and limited bandwidth;
 *   <li>replica counts and flush classes that the bundle did not measure, which get no estimate.
 * </ul>
 *
 * <p>On short links, the p99 can be far too low; {@code docs/reference/predict.md} gives the
 * errors. The dependence on the fsync time is unchecked theory.
 *
 * @param ratePerSecond at which the overheads were measured, and for which estimates hold
 * @param overheads one for each cell that the bundle measured
 */
public record LatencyModel(Bundle bundle, double ratePerSecond, List<Overhead> overheads) {

  /**
   * Fits the model to a bundle's stored figures. The caller judges the bundle's validity.
   *
   * @return empty unless the bundle has a median and a p99 of appends to one partition, from nodes
   *     in processes of their own and over links without added delay
   */
  public static Optional<LatencyModel> fit(Bundle bundle) throws BundleException {
    if (!bundle.isComplete() || !bundle.has(RunFiles.TABLE)) {
      return Optional.empty();
    }
    try {
      Plan plan = RunFiles.plan(bundle.read(RunFiles.PLAN));
      List<Overhead> overheads =
          new Overheads(plan, Json.parse(bundle.read("config/parity.json")))
              .of(RunFiles.read(bundle.read(RunFiles.TABLE), DecisionTable.class));
      if (overheads.isEmpty()) {
        return Optional.empty();
      }
      return Optional.of(new LatencyModel(bundle, plan.shape().ratePerSecond(), overheads));
    } catch (IllegalArgumentException e) {
      throw BundleException.damaged("bundle " + bundle.directory() + ": " + e.getMessage(), e);
    }
  }

  /**
   * Returns the overhead that applies to a design. Min ISR has no effect while all replicas are in
   * sync, so a cell with a different min ISR is used if none matches.
   */
  public Optional<Overhead> overhead(Design design) {
    return overheads.stream()
        .filter(one -> one.cell().backend().equals(design.backend()))
        .filter(one -> one.cell().replicas() == design.replicas())
        .filter(one -> one.cell().flush() == design.flush())
        .min(Comparator.comparing(one -> one.cell().minInSync() != design.minInSync()))
        .map(one -> one.withWindow(design.window()));
  }
}
