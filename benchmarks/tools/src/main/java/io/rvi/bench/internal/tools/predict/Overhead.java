package io.rvi.bench.internal.tools.predict;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Figure;
import io.rvi.bench.experiment.Replication;
import io.rvi.bench.model.Outlook;
import io.rvi.bench.model.Protocol;
import io.rvi.bench.model.Scenario.Delays;
import io.rvi.bench.model.Scenario.Load;
import java.util.Optional;

/**
 * What an implementation added to append latency: each measured percentile, less the one that
 * theory expected from the round trips and fsync times that were calibrated on the same machine.
 *
 * @param cell where it was measured
 * @param measuredP50 the stored figure, with its interval and marks
 * @param measuredP99 likewise
 * @param window the replication messages in flight to one follower during the measurement
 * @param inFlight the appends that a client is known to have served at once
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

  /** The same overhead under another replication window; 0 keeps the measured one. */
  public Overhead withWindow(int other) {
    return other == 0
        ? this
        : new Overhead(cell, measuredP50, measuredP99, p50Ms, p99Ms, other, inFlight);
  }

  /** Theory's latency with this overhead; empty if theory cannot sustain the load. */
  public Optional<Estimate> addedTo(Load load, Delays delays) {
    Outlook.Latency theory = Outlook.latency(load, delays, protocol(), cell.replicas());
    Double theoryP50 = theory.p50Ms();
    Double theoryP99 = theory.p99Ms();
    if (theoryP50 == null || theoryP99 == null) {
      return Optional.empty();
    }
    // The overhead includes the leader's service time, so only the queueing that it causes stays.
    double serviceMs = delays.serviceS() * 1e3;
    double p50 = theoryP50 - serviceMs + p50Ms;
    double p99 = Math.max(p50, theoryP99 - serviceMs + p99Ms);
    return Optional.of(new Estimate(p50, p99, p50 > p50LimitMs(load, delays)));
  }

  /** The median above which more appends are in flight than the windows hold (Little's law). */
  private double p50LimitMs(Load load, Delays delays) {
    // Theory covers the wait for a single fetch, and for no other full window.
    boolean isWindowModelled =
        cell.replicas() == 1 || (protocol() == Protocol.IN_SYNC_SET && !delays.isFetchPipelined());
    return 1e3 * (isWindowModelled ? inFlight : Math.min(inFlight, window)) / load.ratePerSecond();
  }
}
