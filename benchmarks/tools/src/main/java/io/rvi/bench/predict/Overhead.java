package io.rvi.bench.predict;

import io.rvi.bench.figure.Figure;
import io.rvi.bench.model.Outlook;
import io.rvi.bench.model.Protocol;
import io.rvi.bench.model.Scenario.Delays;
import io.rvi.bench.model.Scenario.Load;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Replication;
import java.util.Optional;

/**
 * The append latency that an implementation adds. For each percentile, this is the measured value
 * minus the value that theory predicts from the round trips and fsync times calibrated on the same
 * machine.
 *
 * @param cell the cell in which the overhead was measured
 * @param measuredP50 the stored median, with its interval and marks
 * @param measuredP99 the stored p99, with its interval and marks
 * @param window the replication messages in flight to one follower during the measurement
 * @param inFlight the number of one client's appends that are known to be served concurrently
 */
public record Overhead(
    Cell cell,
    Figure measuredP50,
    Figure measuredP99,
    double p50Ms,
    double p99Ms,
    int window,
    int inFlight) {

  /** The protocol that the backend declared. */
  public Protocol protocol() {
    return Replication.of(cell) == Replication.IN_SYNC_SET
        ? Protocol.IN_SYNC_SET
        : Protocol.MAJORITY;
  }

  /** Returns a copy with another replication window. A value of 0 keeps the measured window. */
  public Overhead withWindow(int other) {
    return other == 0
        ? this
        : new Overhead(cell, measuredP50, measuredP99, p50Ms, p99Ms, other, inFlight);
  }

  /**
   * Returns the theoretical latency plus this overhead, or empty if the load is not sustainable in
   * theory.
   */
  public Optional<Estimate> addedTo(Load load, Delays delays) {
    Outlook.Latency theory = Outlook.latency(load, delays, protocol(), cell.replicas());
    Double theoryP50 = theory.p50Ms();
    Double theoryP99 = theory.p99Ms();
    if (theoryP50 == null || theoryP99 == null) {
      return Optional.empty();
    }
    // The overhead already includes the leader's service time. Subtract that time from the theory,
    // and keep only the queueing that it causes.
    double serviceMs = delays.serviceS() * 1e3;
    double p50 = theoryP50 - serviceMs + p50Ms;
    double p99 = Math.max(p50, theoryP99 - serviceMs + p99Ms);
    return Optional.of(new Estimate(p50, p99, p50 > p50LimitMs(load, delays)));
  }

  /**
   * Returns the median latency above which, by Little's law, more appends would be in flight than
   * {@code inFlight} or the replication window allows.
   */
  private double p50LimitMs(Load load, Delays delays) {
    // The theory models the wait when only one fetch may be in flight, but no other wait for a full
    // window.
    boolean isWindowModelled =
        cell.replicas() == 1 || (protocol() == Protocol.IN_SYNC_SET && !delays.isFetchPipelined());
    return 1e3 * (isWindowModelled ? inFlight : Math.min(inFlight, window)) / load.ratePerSecond();
  }
}
