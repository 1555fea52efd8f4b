package io.rvi.bench.history;

import io.rvi.bench.history.HistoryEvent.Observed;
import io.rvi.bench.history.Violation.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Tracks the committed record at each offset, the observer that first reported it, and the time
 * from which the offset was known to be committed. That time is the earliest completion of an
 * append or a read that proves the commit. Uses 20 bytes per append.
 */
final class CommittedRecords {
  private static final int ACKNOWLEDGEMENT = 0;

  private final Appends appends;
  private final Violations violations;
  private final int size;
  private final long[] idPlusOne;
  private final int[] observer;

  /**
   * For each offset, the earliest time at which it was known to be committed. {@link #settle}
   * lowers each time to the minimum over that offset and all later ones, which leaves the array
   * sorted.
   */
  private final long[] knownNs;

  private final List<String> observers = new ArrayList<>(List.of("its acknowledgement"));

  CommittedRecords(Appends appends, Violations violations) {
    this.appends = appends;
    this.violations = violations;
    this.size = Math.toIntExact(appends.count());
    this.idPlusOne = new long[size];
    this.observer = new int[size];
    this.knownNs = new long[size];
    Arrays.fill(knownNs, Long.MAX_VALUE);
    appends.forEach(AppendOutcome.COMMITTED, this::acknowledged);
  }

  private void acknowledged(long id) {
    long offset = appends.offset(id);
    if (isPlace(offset, ACKNOWLEDGEMENT)) {
      occupy(id, (int) offset, ACKNOWLEDGEMENT);
      known(offset + 1, appends.endedNs(id));
    }
  }

  /** Registers an observer, such as a reader or a scan, and returns its id. */
  int observer(String name) {
    observers.add(name);
    return observers.size() - 1;
  }

  /** Returns the number of possible offsets, which equals the number of appends. */
  int size() {
    return size;
  }

  /** Records that the high watermark was known to have reached the given value at this time. */
  void known(long highWatermark, long timeNs) {
    if (highWatermark > 0 && highWatermark <= size) {
      int offset = (int) highWatermark - 1;
      knownNs[offset] = Math.min(knownNs[offset], timeNs);
    }
  }

  /**
   * Checks an observed record regardless of its offset, and reports any violation.
   *
   * @return whether the record was appended and its payload is intact
   */
  boolean isGenuine(Observed record, int by) {
    if (!appends.has(record.producer(), record.sequence())) {
      violations.add(
          Kind.STRANGE,
          () ->
              observers.get(by)
                  + " has at offset "
                  + record.offset()
                  + " a record "
                  + (record.producer() < 0
                      ? "that does not describe itself, or is damaged"
                      : "p"
                          + record.producer()
                          + "#"
                          + record.sequence()
                          + ", which nobody appended"));
      return false;
    }
    long id = Appends.id(record.producer(), record.sequence());
    if (appends.hash(id) != record.hash()) {
      violations.add(
          Kind.GARBLED,
          () ->
              observers.get(by)
                  + " has at offset "
                  + record.offset()
                  + " other bytes than "
                  + appends.describe(id));
      return false;
    }
    return true;
  }

  /**
   * Checks and stores a record that is known to be committed at its observed offset. The record
   * must have passed {@code isGenuine}.
   */
  void committed(Observed record, int by) {
    long id = Appends.id(record.producer(), record.sequence());
    long offset = record.offset();
    if (appends.outcome(id) == AppendOutcome.NOT_COMMITTED) {
      violations.add(
          Kind.FORBIDDEN,
          () -> observers.get(by) + " has at offset " + offset + " " + appends.describe(id));
    }
    if (!isPlace(offset, by)) {
      return;
    }
    occupy(id, (int) offset, by);
    long before = appends.offset(id);
    if (before < 0) {
      appends.place(id, offset);
    } else if (before != offset) {
      violations.add(
          Kind.DUPLICATED,
          () ->
              appends.describe(id)
                  + " is at offset "
                  + before
                  + ", and at offset "
                  + offset
                  + " by "
                  + observers.get(by));
    }
  }

  private boolean isPlace(long offset, int by) {
    if (offset < 0 || offset >= size) {
      violations.add(
          Kind.HOLE,
          () ->
              observers.get(by)
                  + " has a record at offset "
                  + offset
                  + ", though only "
                  + size
                  + " were ever appended");
      return false;
    }
    return true;
  }

  private void occupy(long id, int offset, int by) {
    long occupant = idPlusOne[offset] - 1;
    if (occupant < 0) {
      idPlusOne[offset] = id + 1;
      observer[offset] = by;
    } else if (occupant != id) {
      violations.add(
          Kind.DIVERGED,
          () ->
              "at offset "
                  + offset
                  + " there is "
                  + appends.describe(occupant)
                  + " by "
                  + observers.get(observer[offset])
                  + ", and "
                  + appends.describe(id)
                  + " by "
                  + observers.get(by));
    }
  }

  /** Returns the id of the append at an offset, or -1 if none was observed there. */
  long at(int offset) {
    return idPlusOne[offset] - 1;
  }

  /** Ends the collection phase. Must be called before {@link #knownBefore}. */
  void settle() {
    for (int offset = size - 2; offset >= 0; offset--) {
      knownNs[offset] = Math.min(knownNs[offset], knownNs[offset + 1]);
    }
  }

  /** Returns the highest high watermark that any client knew strictly before the given time. */
  long knownBefore(long timeNs) {
    int low = 0;
    int high = size;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (knownNs[middle] < timeNs) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Formats the time at which this or a later offset was first known to be committed. */
  String knownAt(long offset) {
    return appends.time(knownNs[(int) offset]);
  }
}
