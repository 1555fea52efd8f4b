package io.rvi.bench.history;

import io.rvi.api.Consistency;
import io.rvi.bench.history.HistoryEvent.Observed;
import io.rvi.bench.history.HistoryEvent.Read;
import io.rvi.bench.history.Violation.Kind;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that each read is internally consistent, agrees with the same reader's earlier reads, and
 * agrees with what was known to be committed.
 */
final class ReadRules {
  private final Appends appends;
  private final CommittedRecords placements;
  private final Violations violations;

  /** The state of each reader, by id. */
  private final Map<Integer, Reader> readers = new HashMap<>();

  private long linearizable;

  private static final class Reader {
    private final int observer;

    /** The highest high watermark that this reader has seen. */
    private long highWatermark;

    Reader(int observer) {
      this.observer = observer;
    }
  }

  ReadRules(Appends appends, CommittedRecords placements, Violations violations) {
    this.appends = appends;
    this.placements = placements;
    this.violations = violations;
  }

  /** Checks a read. The reads of one reader must be passed in completion order. */
  void observe(Read read) {
    Reader reader =
        readers.computeIfAbsent(
            read.reader(), number -> new Reader(placements.observer("reader r" + number)));
    linearizable += read.consistency() == Consistency.LINEARIZABLE ? 1 : 0;
    checkWatermark(read, reader);
    long expected = read.records().isEmpty() ? 0 : read.records().get(0).offset();
    for (Observed record : read.records()) {
      checkRecord(read, record, expected, reader);
      expected = record.offset() + 1;
    }
  }

  private void checkWatermark(Read read, Reader reader) {
    long before = reader.highWatermark;
    if (read.highWatermark() < before) {
      violations.add(
          Kind.WATERMARK_BACK,
          () -> describe(read) + " says " + read.highWatermark() + " after it had seen " + before);
    }
    if (read.highWatermark() > placements.size()) {
      violations.add(
          Kind.HOLE,
          () ->
              describe(read)
                  + " says "
                  + read.highWatermark()
                  + ", though only "
                  + placements.size()
                  + " records were ever appended");
    }
    reader.highWatermark = Math.max(before, read.highWatermark());
    placements.known(read.highWatermark(), read.endedNs());
  }

  private void checkRecord(Read read, Observed record, long expected, Reader reader) {
    if (record.offset() != expected) {
      violations.add(
          Kind.HOLE,
          () ->
              describe(read) + " has offset " + record.offset() + " where " + expected + " is due");
    }
    if (record.offset() >= read.highWatermark()) {
      violations.add(
          Kind.READ_ABOVE_WATERMARK,
          () ->
              describe(read)
                  + " has a record at offset "
                  + record.offset()
                  + " with a high watermark of "
                  + read.highWatermark());
      return;
    }
    if (placements.isGenuine(record, reader.observer)) {
      placements.committed(record, reader.observer);
    }
  }

  /** Whether the history has any linearizable read, and so needs {@link #checkFresh}. */
  boolean hasLinearizable() {
    return linearizable > 0;
  }

  /**
   * Checks that a linearizable read covers everything known to be committed before it was sent.
   * Call this only after all events have been collected.
   */
  void checkFresh(Read read) {
    if (read.consistency() != Consistency.LINEARIZABLE) {
      return;
    }
    long known = placements.knownBefore(read.sentNs());
    if (read.highWatermark() < known) {
      violations.add(
          Kind.STALE_READ,
          () -> {
            long newest = placements.at((int) known - 1);
            return describe(read)
                + " says "
                + read.highWatermark()
                + ", though offset "
                + (known - 1)
                + " was known to be committed at "
                + placements.knownAt(known - 1)
                + (newest < 0 ? "" : ": " + appends.describe(newest));
          });
    }
  }

  private String describe(Read read) {
    return "the "
        + read.consistency()
        + " read of r"
        + read.reader()
        + " (sent at "
        + appends.time(read.sentNs())
        + ", answered at "
        + appends.time(read.endedNs())
        + ")";
  }
}
