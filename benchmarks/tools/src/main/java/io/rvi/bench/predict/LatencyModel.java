package io.rvi.bench.predict;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RecordedParity;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.plan.Plan;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Estimates append latency on other networks and disks. An estimate is the theoretical latency on
 * that hardware, plus the {@link Overhead} that the implementation had in one bundle. No parameter
 * comes from a run over delayed links, so such runs can be used to check the model.
 *
 * <p>Estimates are valid for the bundle's rate, record size and processors. They assume one
 * partition, healthy replicas, and a client next to the leader. The model leaves out:
 *
 * <ul>
 *   <li>waits caused by a full client window or by a full replication window larger than 1, and
 *       Kafka's serial handling of a connection's requests. Estimates for which these matter are
 *       marked {@link Estimate#atLeast}. For an external product, they matter as soon as appends
 *       overlap.
 *   <li>followers at different distances, a slow follower, packet loss and limited bandwidth;
 *   <li>more than one flush for each fsync. The overhead of a backend that grows its file includes
 *       the further flushes only at the speed of the bundle's disk.
 *   <li>replica counts and flush classes that the bundle did not measure, which get no estimate.
 * </ul>
 *
 * <p>On short links, the p99 can be far off; {@code docs/reference/predict.md} gives the errors.
 * The effect of the fsync time comes from theory and has not been checked against measurements.
 *
 * @param ratePerSecond the append rate at which the overheads were measured, and for which the
 *     estimates are valid
 * @param overheads the overhead of each cell that the bundle measured
 */
public record LatencyModel(Bundle bundle, double ratePerSecond, List<Overhead> overheads) {

  /**
   * Fits the model to a bundle's stored figures. The caller is responsible for checking that the
   * bundle is valid.
   *
   * @return the model, or empty if the bundle has no suitable median and p99. They must come from
   *     appends to one partition, with the nodes outside the client's JVM and no added link delay.
   */
  public static Optional<LatencyModel> fit(Bundle bundle) throws BundleException {
    if (!bundle.isComplete() || !bundle.has(RunFiles.TABLE)) {
      return Optional.empty();
    }
    try {
      Plan plan = RunFiles.plan(bundle.read(RunFiles.PLAN));
      RecordedParity parity = new RecordedParity(Json.parse(bundle.read(RecordedParity.PATH)));
      List<Overhead> overheads =
          new Overheads(plan.predictions(), parity)
              .of(plan, RunFiles.read(bundle.read(RunFiles.TABLE), DecisionTable.class));
      if (overheads.isEmpty()) {
        return JmhOverheads.fit(bundle, plan, parity);
      }
      return Optional.of(new LatencyModel(bundle, plan.loadSpec().ratePerSecond(), overheads));
    } catch (IllegalArgumentException e) {
      throw BundleException.damaged("bundle " + bundle.directory() + ": " + e.getMessage(), e);
    }
  }

  /**
   * Returns the overhead that applies to a design. Min ISR has no effect while all replicas are in
   * sync, so a cell with a different min ISR is used if none matches.
   */
  public Optional<Overhead> overhead(ModelledDesign design) {
    return overheads.stream()
        .filter(one -> one.cell().backend().equals(design.backend()))
        .filter(one -> one.cell().replicas() == design.replicas())
        .filter(one -> one.cell().flush() == design.flush())
        .min(Comparator.comparing(one -> one.cell().minInSync() != design.minInSync()))
        .map(one -> one.withWindow(design.window()));
  }
}
