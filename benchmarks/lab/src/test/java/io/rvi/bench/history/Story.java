package io.rvi.bench.history;

import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.bench.history.HistoryEvent.Append;
import io.rvi.bench.history.HistoryEvent.Begun;
import io.rvi.bench.history.HistoryEvent.Deleted;
import io.rvi.bench.history.HistoryEvent.Observed;
import io.rvi.bench.history.HistoryEvent.Read;
import io.rvi.bench.history.HistoryEvent.ReadFailed;
import io.rvi.bench.history.HistoryEvent.ScanBegun;
import io.rvi.bench.history.HistoryEvent.ScanEnded;
import io.rvi.bench.history.HistoryEvent.ScanKind;
import io.rvi.bench.history.HistoryEvent.Scanned;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A compact builder for histories. An append is named by a letter for its producer and its sequence
 * number, as in {@code b2}. Timestamps are small numbers.
 */
final class Story {
  private final List<HistoryEvent> events = new ArrayList<>();
  private int scans;

  Story() {
    events.add(new Begun("topic-0", List.of("n1", "n2", "n3")));
  }

  Story acked(String append, long sentNs, long endedNs, long offset) {
    return append(append, sentNs, endedNs, AppendOutcome.COMMITTED, offset);
  }

  Story denied(String append, long sentNs, long endedNs) {
    return append(append, sentNs, endedNs, AppendOutcome.NOT_COMMITTED, -1);
  }

  Story unknown(String append, long sentNs, long endedNs) {
    return append(append, sentNs, endedNs, AppendOutcome.UNKNOWN, -1);
  }

  private Story append(
      String append, long sentNs, long endedNs, AppendOutcome outcome, long offset) {
    Observed named = named(append, offset);
    events.add(
        new Append(
            named.producer(),
            named.sequence(),
            named.hash(),
            sentNs - 1,
            sentNs,
            endedNs,
            outcome,
            offset));
    return this;
  }

  /** Adds a read from an offset. Records are given by name, as in "a0 a1". */
  Story read(int reader, long sentNs, long endedNs, long highWatermark, long from, String records) {
    return read(reader, Consistency.COMMITTED, sentNs, endedNs, highWatermark, from, records);
  }

  Story linearizable(int reader, long sentNs, long endedNs, long highWatermark) {
    return read(reader, Consistency.LINEARIZABLE, sentNs, endedNs, highWatermark, 0, "");
  }

  private Story read(
      int reader,
      Consistency consistency,
      long sentNs,
      long endedNs,
      long highWatermark,
      long from,
      String records) {
    events.add(
        new Read(reader, consistency, sentNs, endedNs, highWatermark, records(records, from)));
    return this;
  }

  Story readFailed(int reader, long sentNs, long endedNs) {
    events.add(new ReadFailed(reader, sentNs, endedNs, ErrorCode.NO_LEADER));
    return this;
  }

  /**
   * Adds a finished live scan, which reads the log through the running cluster. It starts at
   * 1,000,000 ns, long after any append with a small timestamp.
   */
  Story live(String records) {
    List<Observed> all = records(records, 0);
    return scan(ScanKind.LIVE, "reader", all.size(), all, "");
  }

  Story liveUnfinished(String records) {
    List<Observed> all = records(records, 0);
    return scan(ScanKind.LIVE, "reader", all.size() + 1L, all, "no leader");
  }

  /** Adds a finished scan of a replica's directory. */
  Story disk(String replica, long highWatermark, String records) {
    return scan(ScanKind.OFFLINE, replica, highWatermark, records(records, 0), "");
  }

  /**
   * Adds a finished scan of a log that starts at an offset, with records of 744 bytes.
   *
   * @param source "reader" for a live scan, or a replica
   */
  Story retained(String source, RetentionPolicy policy, long seenNs, long start, String records) {
    List<Observed> all = records(records, start);
    int scan = scans++;
    ScanKind kind = source.equals("reader") ? ScanKind.LIVE : ScanKind.OFFLINE;
    events.add(new ScanBegun(scan, kind, source, start + all.size(), seenNs));
    events.add(new Deleted(scan, start, seenNs, policy, List.of(744)));
    events.add(new Scanned(scan, all));
    events.add(new ScanEnded(scan, ""));
    return this;
  }

  Story diskDamaged(String replica, String records) {
    return scan(ScanKind.OFFLINE, replica, 0, records(records, 0), "segment 0 is damaged");
  }

  private Story scan(
      ScanKind kind, String source, long highWatermark, List<Observed> all, String complaint) {
    int scan = scans++;
    events.add(new ScanBegun(scan, kind, source, highWatermark, 1_000_000));
    events.add(new Scanned(scan, all));
    events.add(new ScanEnded(scan, complaint));
    return this;
  }

  /** Adds an arbitrary event. */
  Story event(HistoryEvent event) {
    events.add(event);
    return this;
  }

  private static List<Observed> records(String names, long from) {
    List<Observed> records = new ArrayList<>();
    for (String name : names.isEmpty() ? new String[0] : names.split(" ", -1)) {
      // A name such as a0@7 gives its offset explicitly.
      String[] parts = name.split("@", -1);
      long next = parts.length > 1 ? Long.parseLong(parts[1]) : from + records.size();
      records.add(named(parts[0], next));
    }
    return records;
  }

  /** An upper-case name is a record with a different payload, and ? is an unreadable record. */
  static Observed named(String name, long offset) {
    if (name.equals("?")) {
      return new Observed(offset, -1, -1, 0);
    }
    char letter = name.charAt(0);
    int producer = Character.toLowerCase(letter) - 'a';
    long sequence = Long.parseLong(name.substring(1));
    int hash = producer * 31 + (int) sequence + (Character.isUpperCase(letter) ? 1_000 : 0);
    return new Observed(offset, producer, sequence, hash);
  }

  List<HistoryEvent> events() {
    return events;
  }

  /** Writes the history and runs the checker on it. */
  Verdict judge(Path directory) throws IOException {
    Path file = Files.createTempFile(directory, "history", ".rvi");
    Files.delete(file);
    try (HistoryWriter writer = new HistoryWriter(file, (Begun) events.get(0))) {
      events.subList(1, events.size()).forEach(writer::record);
    }
    return Checker.check(file);
  }
}
