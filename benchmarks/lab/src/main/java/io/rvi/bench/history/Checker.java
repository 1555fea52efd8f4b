package io.rvi.bench.history;

import io.rvi.bench.history.HistoryEvent.Append;
import io.rvi.bench.history.HistoryEvent.Begun;
import io.rvi.bench.history.HistoryEvent.Deleted;
import io.rvi.bench.history.HistoryEvent.Read;
import io.rvi.bench.history.HistoryEvent.ReadFailed;
import io.rvi.bench.history.HistoryEvent.ScanBegun;
import io.rvi.bench.history.HistoryEvent.ScanEnded;
import io.rvi.bench.history.HistoryEvent.Scanned;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks a history against the guarantees that the log's API gives to its clients.
 *
 * <p>The history must contain every append that was made to the log. It is streamed two or three
 * times rather than loaded. The check needs about 60 bytes of memory per append, and its time is
 * linear in the number of events, apart from one binary search per event.
 *
 * <p>The checker decides whether the log is linearizable. This needs no search for a valid order,
 * because the offsets already define the order. That order must agree with real time, with each
 * producer's call order and with what every reader saw.
 */
public final class Checker {
  private final Path file;
  private final Appends appends = new Appends();
  private final Violations violations = new Violations();
  private final List<String> remarks = new ArrayList<>();
  private Begun about = new Begun("", List.of());
  private long reads;
  private long readsFailed;

  private Checker(Path file) {
    this.file = file;
  }

  /** A consumer of events that may throw {@link IOException}. */
  @FunctionalInterface
  private interface Visitor {
    void visit(HistoryEvent event) throws IOException;
  }

  /**
   * Checks the history in a file that a {@link HistoryWriter} wrote.
   *
   * @throws IOException if the file is unreadable or corrupt, or the history is ill-formed
   */
  public static Verdict check(Path file) throws IOException {
    return new Checker(file).check();
  }

  private Verdict check() throws IOException {
    boolean isComplete = visit(this::collect);
    if (!isComplete) {
      remarks.add("the history was cut short: events after its last are missing");
    }
    CommittedRecords placements = new CommittedRecords(appends, violations);
    ReadRules readRules = new ReadRules(appends, placements, violations);
    ScanRules scanRules = new ScanRules(about, appends, placements, violations, remarks);
    visit(event -> observe(event, readRules, scanRules));
    placements.settle();
    if (readRules.hasLinearizable()) {
      visit(
          event -> {
            if (event instanceof Read read) {
              readRules.checkFresh(read);
            }
          });
    }
    OrderRules.check(appends, placements, violations);
    scanRules.conclude(isComplete);
    return verdict(scanRules.unavailable());
  }

  private void collect(HistoryEvent event) throws IOException {
    if (event instanceof Append append) {
      appends.add(append);
    } else if (event instanceof Read) {
      reads++;
    } else if (event instanceof ReadFailed) {
      readsFailed++;
    } else if (event instanceof Begun begun) {
      about = begun;
    }
  }

  private static void observe(HistoryEvent event, ReadRules readRules, ScanRules scanRules)
      throws IOException {
    if (event instanceof Read read) {
      readRules.observe(read);
    } else if (event instanceof Scanned scanned) {
      scanRules.observe(scanned);
    } else if (event instanceof ScanBegun begun) {
      scanRules.begin(begun);
    } else if (event instanceof ScanEnded ended) {
      scanRules.end(ended);
    } else if (event instanceof Deleted deleted) {
      scanRules.skip(deleted);
    }
  }

  /** Visits every event, and returns whether the history was closed cleanly. */
  private boolean visit(Visitor visitor) throws IOException {
    try (HistoryReader reader = new HistoryReader(file)) {
      Optional<HistoryEvent> next = reader.next();
      while (next.isPresent()) {
        visitor.visit(next.get());
        next = reader.next();
      }
      return reader.complete();
    }
  }

  private Verdict verdict(long unavailable) {
    long[] unknownFound = new long[1];
    appends.forEach(
        AppendOutcome.UNKNOWN, id -> unknownFound[0] += appends.offset(id) >= 0 ? 1 : 0);
    return new Verdict(
        about.log(),
        new Verdict.Counts(
            appends.count(AppendOutcome.COMMITTED),
            appends.count(AppendOutcome.NOT_COMMITTED),
            appends.count(AppendOutcome.UNKNOWN),
            unknownFound[0],
            reads,
            readsFailed),
        violations.counts(),
        violations.examples(),
        unavailable,
        remarks);
  }
}
