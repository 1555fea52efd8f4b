package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.api.NodeId;
import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.internal.trial.recovery.Recovery;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.Outage;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A kill, and what followed; {@code recovery} is null if nobody waited for one. */
record Crash(List<NodeId> nodes, int down, long atNs, @Nullable Recovery recovery, String proof) {
  boolean resumed() {
    return recovery == Recovery.RESUMED;
  }

  /** The finding of a single kill, whose outage is watched until {@code untilNs}. */
  CrashFinding.Kill asKill(boolean ofLeader, OperationLog operations, long untilNs) {
    boolean isKnown = resumed() || recovery == Recovery.STOPPED;
    return new CrashFinding.Kill(
        nodes.get(0),
        ofLeader,
        down,
        atNs / 1_000_000,
        isKnown ? resumed() : null,
        outageNs(operations, untilNs),
        proof);
  }

  /** The longest gap between two acknowledgements; null unless writes resumed. */
  @Nullable Long outageNs(OperationLog operations, long untilNs) {
    return Outage.after(operations, atNs, untilNs)
        .filter(unused -> resumed())
        // Without a stall, the open gap after the last acknowledgement can be the longest.
        .flatMap(
            gap -> gap.ended() ? Optional.of(gap) : Outage.after(operations, atNs, gap.fromNs()))
        .filter(Outage::ended)
        .map(Outage::lengthNs)
        .orElse(null);
  }
}
