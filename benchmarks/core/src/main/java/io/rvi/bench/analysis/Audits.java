package io.rvi.bench.analysis;

import io.rvi.bench.fault.FaultOutcome;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.history.AppendOutcome;
import io.rvi.bench.history.Checker;
import io.rvi.bench.history.HistoryEvent;
import io.rvi.bench.history.HistoryReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Audits the histories of trials. Every acknowledged record is checked, but only the records
 * acknowledged before the last fault count as evidence of safety. Otherwise a longer outage would
 * look safer, because its larger backlog of appends would raise the N in "0 of N records lost".
 */
public final class Audits {
  /**
   * Stands for the time of the last fault in a history without faults, so that no record counts as
   * at risk.
   */
  public static final long NO_FAULT_NS = Long.MIN_VALUE;

  private Audits() {}

  /** Audits a history whose last fault began at this time on the history's clock. */
  public static AckAudit of(Path history, long lastFaultNs) throws IOException {
    AckAudit all = AckAudit.of(Checker.check(history));
    return new AckAudit(
        all.acked(),
        all.lost(),
        all.unavailable(),
        all.duplicated(),
        all.unknownFound(),
        all.violations(),
        all.lines(),
        new AckAudit.LastFault(lastFaultNs, ackedBefore(history, lastFaultNs)));
  }

  /** The records acknowledged before a time on the history's clock. */
  public static long ackedBefore(Path history, long timeNs) throws IOException {
    AtomicLong count = new AtomicLong();
    forEachAppend(
        history,
        append -> {
          if (append.outcome() == AppendOutcome.COMMITTED && append.endedNs() < timeNs) {
            count.incrementAndGet();
          }
        });
    return count.get();
  }

  /**
   * Counts the records acknowledged before the last fault of a schedule. The schedule's times are
   * relative to the time at which the first append was due.
   */
  public static long ackedBeforeLast(Path history, List<FaultOutcome.Event> faults)
      throws IOException {
    if (faults.isEmpty()) {
      return 0;
    }
    AtomicLong startNs = new AtomicLong(Long.MAX_VALUE);
    forEachAppend(history, append -> startNs.accumulateAndGet(append.intendedNs(), Math::min));
    return ackedBefore(history, startNs.get() + faults.get(faults.size() - 1).injectedNs());
  }

  /** Visits the appends of a history in the order in which they ended. */
  public static void forEachAppend(Path history, Consumer<HistoryEvent.Append> visitor)
      throws IOException {
    try (HistoryReader reader = new HistoryReader(history)) {
      for (Optional<HistoryEvent> next = reader.next(); next.isPresent(); next = reader.next()) {
        if (next.get() instanceof HistoryEvent.Append append) {
          visitor.accept(append);
        }
      }
    }
  }
}
