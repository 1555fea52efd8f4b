package io.rvi.bench.experiment.tolerance;

import io.rvi.api.NodeId;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.Outage;
import io.rvi.bench.trial.Recovery;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A kill and its outcome. {@code recovery} is null if the trial did not wait for writes to resume.
 */
record Crash(List<NodeId> nodes, int down, long atNs, @Nullable Recovery recovery, String proof) {
  boolean resumed() {
    return recovery == Recovery.RESUMED;
  }

  /** Converts the kill of a single node to a finding. */
  CrashFinding.Kill asKill(boolean ofLeader, @Nullable Long outageNs) {
    boolean isKnown = resumed() || recovery == Recovery.STOPPED;
    return new CrashFinding.Kill(
        nodes.get(0),
        ofLeader,
        down,
        atNs / 1_000_000,
        isKnown ? resumed() : null,
        outageNs,
        proof);
  }

  /**
   * Returns the longest gap between two acknowledgements in nanoseconds, or null if writes were not
   * seen to resume.
   */
  @Nullable Long outageNs(OperationLog operations, long untilNs) {
    return Outage.after(operations, atNs, untilNs)
        .filter(unused -> resumed())
        // If writes never stalled, the longest gap may be the unfinished one after the last
        // acknowledgement. In that case, use the longest gap before it.
        .flatMap(
            gap -> gap.ended() ? Optional.of(gap) : Outage.after(operations, atNs, gap.fromNs()))
        .filter(Outage::ended)
        .map(Outage::lengthNs)
        .orElse(null);
  }
}
