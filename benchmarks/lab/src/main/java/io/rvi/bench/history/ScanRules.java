package io.rvi.bench.history;

import io.rvi.bench.history.HistoryEvent.Begun;
import io.rvi.bench.history.HistoryEvent.Deleted;
import io.rvi.bench.history.HistoryEvent.Observed;
import io.rvi.bench.history.HistoryEvent.ScanBegun;
import io.rvi.bench.history.HistoryEvent.ScanEnded;
import io.rvi.bench.history.HistoryEvent.ScanKind;
import io.rvi.bench.history.HistoryEvent.Scanned;
import io.rvi.bench.history.Violation.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks scans of the whole log, and uses them to decide which acknowledged records are lost. A
 * live scan reads from the running cluster, and an offline scan reads a stopped replica's disk.
 *
 * <p>A record above a stopped replica's stored high watermark proves nothing about what was
 * committed, because a deposed leader keeps uncommitted records until it hears from the new leader.
 * Such a record only shows that a copy exists on some disk.
 *
 * <p>A missing record does not count as lost if the retention policy allowed its deletion, unless
 * another record is known to have taken its offset.
 */
final class ScanRules {
  private final Begun about;
  private final Appends appends;
  private final CommittedRecords placements;
  private final Violations violations;
  private final List<String> remarks;
  private final Map<Integer, Scan> open = new HashMap<>();
  private final Set<String> disksRead = new HashSet<>();
  private final List<Deletion> deletions = new ArrayList<>();

  /** The lowest end offset of any finished live scan, or -1 if there is none. */
  private long liveEnd = -1;

  private String liveSource = "";
  private long unavailable;

  /**
   * The end offset of the longest prefix that a live scan found deleted and that the retention
   * policy allowed to be deleted.
   */
  private long liveStart;

  /**
   * The end offset of the longest prefix that any scan, live or offline, found deleted and that the
   * retention policy allowed to be deleted.
   */
  private long anyStart;

  private long expired;

  private record Deletion(Scan scan, Deleted event) {}

  private static final class Scan {
    private final ScanBegun begun;
    private final int observer;

    /** The next expected offset. */
    private long next;

    Scan(ScanBegun begun, int observer) {
      this.begun = begun;
      this.observer = observer;
    }

    boolean isLive() {
      return begun.kind() == ScanKind.LIVE;
    }

    String name() {
      return isLive() ? "the live scan by " + begun.source() : "the disk of " + begun.source();
    }
  }

  ScanRules(
      Begun about,
      Appends appends,
      CommittedRecords placements,
      Violations violations,
      List<String> remarks) {
    this.about = about;
    this.appends = appends;
    this.placements = placements;
    this.violations = violations;
    this.remarks = remarks;
  }

  void begin(ScanBegun begun) {
    String name = begun.kind() == ScanKind.LIVE ? "the live scan by " : "the disk of ";
    open.put(begun.scan(), new Scan(begun, placements.observer(name + begun.source())));
    if (begun.highWatermark() > placements.size()) {
      violations.add(
          Kind.HOLE,
          () ->
              name
                  + begun.source()
                  + " has a high watermark of "
                  + begun.highWatermark()
                  + ", though only "
                  + placements.size()
                  + " records were ever appended");
    }
  }

  void observe(Scanned scanned) throws IOException {
    Scan scan = begun(scanned.scan());
    for (Observed record : scanned.records()) {
      observe(scan, record);
    }
  }

  void skip(Deleted deleted) throws IOException {
    Scan scan = begun(deleted.scan());
    scan.next = Math.max(scan.next, deleted.startOffset());
    deletions.add(new Deletion(scan, deleted));
  }

  private Scan begun(int number) throws IOException {
    Scan scan = open.get(number);
    if (scan == null) {
      throw new IOException("ill-formed history: scan " + number + " has not begun");
    }
    return scan;
  }

  private void observe(Scan scan, Observed record) {
    if (record.offset() != scan.next) {
      long due = scan.next;
      violations.add(
          Kind.HOLE,
          () -> scan.name() + " has offset " + record.offset() + " where " + due + " is due");
    }
    scan.next = record.offset() + 1;
    if (!placements.isGenuine(record, scan.observer)) {
      return;
    }
    long id = Appends.id(record.producer(), record.sequence());
    appends.mark(id, scan.isLive() ? Appends.SEEN_LIVE : Appends.ON_DISK);
    if (scan.isLive() || record.offset() < scan.begun.highWatermark()) {
      placements.committed(record, scan.observer);
    }
  }

  void end(ScanEnded ended) {
    Scan scan = open.remove(ended.scan());
    if (scan == null) {
      return;
    }
    if (!ended.complaint().isEmpty()) {
      remarks.add(scan.name() + " was not finished: " + ended.complaint());
    } else if (!scan.isLive()) {
      disksRead.add(scan.begun.source());
    } else if (scan.begun.startedNs() < appends.lastEndedNs()) {
      remarks.add(scan.name() + " began before the last append had ended, so tells of no loss");
    } else if (liveEnd < 0 || scan.next < liveEnd) {
      liveEnd = scan.next;
      liveSource = scan.begun.source();
    }
  }

  /**
   * Decides which acknowledged records are lost. Call this after the last event.
   *
   * @param isComplete false if the history was cut short, and may therefore lack appends
   */
  void conclude(boolean isComplete) {
    for (Scan scan : open.values()) {
      remarks.add(scan.name() + " was not finished: the history ends before");
    }
    boolean allDisks = !about.replicas().isEmpty() && disksRead.containsAll(about.replicas());
    deletions.forEach(this::judge);
    if (isComplete) {
      UnseenOffsets.check(appends, placements, anyStart, violations);
    }
    appends.forEach(AppendOutcome.COMMITTED, id -> judge(id, allDisks));
    if (expired > 0) {
      remarks.add(
          "retention deleted " + expired + " acknowledged records before they were read back");
    }
    if (unavailable > 0) {
      remarks.add(
          "no live scan was finished"
              + (allDisks ? "" : ", and not every replica's disk was read")
              + ": records that were not found are unavailable, not lost");
    }
  }

  private void judge(Deletion deletion) {
    long start = deletion.event().startOffset();
    long allowed = new DeletionRules(appends, placements).allowedStart(deletion.event());
    if (allowed < start) {
      violations.add(
          Kind.HOLE,
          () ->
              deletion.scan().name()
                  + " starts at offset "
                  + start
                  + ", though retention had to keep the records from offset "
                  + allowed);
    }
    anyStart = Math.max(anyStart, allowed);
    if (deletion.scan().isLive()) {
      liveStart = Math.max(liveStart, allowed);
    }
  }

  private boolean isExpired(long id, long start) {
    long offset = appends.offset(id);
    return offset >= 0 && offset < start && placements.at((int) offset) == id;
  }

  private void judge(long id, boolean allDisks) {
    long offset = appends.offset(id);
    if (liveEnd >= 0) {
      boolean isSeen = appends.isMarked(id, Appends.SEEN_LIVE);
      if (!isSeen && offset < liveEnd && isExpired(id, liveStart)) {
        expired++;
      } else if (offset >= liveEnd || !isSeen) {
        violations.add(
            Kind.LOST,
            () ->
                appends.describe(id)
                    + " at offset "
                    + offset
                    + " is not in the live scan by "
                    + liveSource
                    + ", which ended at "
                    + liveEnd);
      }
    } else if (allDisks && !appends.isMarked(id, Appends.ON_DISK) && !isExpired(id, anyStart)) {
      violations.add(
          Kind.LOST,
          () ->
              appends.describe(id)
                  + " at offset "
                  + offset
                  + " is on the disk of none of "
                  + about.replicas());
    } else {
      unavailable++;
    }
  }

  long unavailable() {
    return unavailable;
  }
}
