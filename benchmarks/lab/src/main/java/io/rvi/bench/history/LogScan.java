package io.rvi.bench.history;

import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.LogException;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.history.HistoryEvent.Deleted;
import io.rvi.bench.history.HistoryEvent.Observed;
import io.rvi.bench.history.HistoryEvent.ScanBegun;
import io.rvi.bench.history.HistoryEvent.ScanEnded;
import io.rvi.bench.history.HistoryEvent.ScanKind;
import io.rvi.bench.history.HistoryEvent.Scanned;
import io.rvi.spi.OfflineLog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/** Reads a whole log into the history. A scan that cannot finish is recorded as incomplete. */
public final class LogScan {
  private static final int READ_BYTES = 1 << 20;

  /** The maximum number of records per event, which keeps events small. */
  private static final int CHUNK = 1 << 10;

  private static final long BETWEEN_LOOKS_MS = 5;

  private final HistoryWriter history;
  private final LongSupplier clockNs;
  private final Optional<RetentionPolicy> retention;
  private final List<Integer> recordBytes;
  private int scans;

  /**
   * Creates a scanner for a log whose retention is unknown. Use only one scanner per history,
   * because the scanner assigns the scan numbers.
   *
   * @param clockNs the history's clock
   */
  public LogScan(HistoryWriter history, LongSupplier clockNs) {
    this(history, clockNs, Optional.empty(), List.of());
  }

  /**
   * Creates a scanner that skips deleted records, and lets the checker decide whether their
   * deletion was allowed.
   *
   * @param retention the log's retention policy, or empty if it is unknown. Without a policy, a
   *     scan that encounters deleted records is recorded as incomplete
   * @param recordBytes see {@link Deleted#recordBytes}
   */
  public LogScan(
      HistoryWriter history,
      LongSupplier clockNs,
      Optional<RetentionPolicy> retention,
      List<Integer> recordBytes) {
    this.history = history;
    this.clockNs = clockNs;
    this.retention = retention;
    this.recordBytes = List.copyOf(recordBytes);
  }

  /**
   * Reads the log from the running cluster, after the load has ended and all faults have healed.
   *
   * @param source the reader's name, for messages
   * @param consistency the consistency of the high watermark query; linearizable if the backend
   *     supports it
   * @param patience the timeout for the whole scan
   * @return why the scan stopped early, or an empty string if it reached the high watermark
   */
  public String live(ReplicatedLog log, String source, Consistency consistency, Duration patience)
      throws InterruptedException {
    long untilNs = System.nanoTime() + patience.toNanos();
    int scan = scans++;
    boolean begun = false;
    String complaint = "";
    try {
      long end = log.highWatermark(consistency).get(patience.toNanos(), TimeUnit.NANOSECONDS);
      begin(scan, ScanKind.LIVE, source, end);
      begun = true;
      for (long next = 0; next < end; ) {
        next = advance(scan, log, next, untilNs);
      }
    } catch (ExecutionException e) {
      complaint = String.valueOf(e.getCause() == null ? e : e.getCause().getMessage());
    } catch (TimeoutException e) {
      complaint = "not read to its end within " + patience.toMillis() + " ms";
    }
    if (!begun) {
      begin(scan, ScanKind.LIVE, source, 0);
    }
    history.record(ended(scan, complaint));
    return complaint;
  }

  /** Reads one batch or skips deleted records, and returns the offset at which to continue. */
  private long advance(int scan, ReplicatedLog log, long next, long untilNs)
      throws ExecutionException, TimeoutException, InterruptedException {
    Batch batch;
    try {
      batch =
          log.read(next, READ_BYTES, Consistency.COMMITTED)
              .get(untilNs - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      if (retention.isEmpty() || !RecordedReader.isOutOfRange(e.getCause())) {
        throw e;
      }
      long start = log.startOffset().get(untilNs - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (start > next) {
        skip(scan, start);
        return start;
      }
      if (retention.get().keepsAll() || untilNs - System.nanoTime() < 0) {
        throw e;
      }
      TimeUnit.MILLISECONDS.sleep(
          BETWEEN_LOOKS_MS); // Retry, because a new leader may still have this offset.
      return next;
    }
    record(scan, RecordedReader.observe(batch.records()));
    if (batch.records().isEmpty()) {
      TimeUnit.MILLISECONDS.sleep(BETWEEN_LOOKS_MS); // A lagging replica responded.
    }
    return batch.nextOffset();
  }

  private void skip(int scan, long start) {
    history.record(
        new Deleted(scan, start, clockNs.getAsLong(), retention.orElseThrow(), recordBytes));
  }

  /**
   * Reads the log of a stopped replica.
   *
   * @param replica the replica's name, as listed in the history's first event
   * @param log the log in the replica's directory; this method does not close it
   * @return why the scan stopped early, or an empty string if it reached the log end
   */
  public String offline(String replica, OfflineLog log) {
    int scan = scans++;
    begin(scan, ScanKind.OFFLINE, replica, log.highWatermark());
    if (log.startOffset() > 0 && retention.isPresent()) {
      skip(scan, log.startOffset());
    } else if (log.startOffset() > 0) {
      // Without a retention policy, it is impossible to tell whether the earlier records were lost
      // or deleted by retention.
      String deleted = "the records before offset " + log.startOffset() + " are deleted";
      history.record(new ScanEnded(scan, deleted));
      return deleted;
    }
    String complaint = "";
    List<Observed> chunk = new ArrayList<>();
    try {
      for (Optional<OfflineLog.Entry> e = log.next(); e.isPresent(); e = log.next()) {
        chunk.add(RecordedReader.observe(e.get().offset(), e.get().payload()));
        if (chunk.size() == CHUNK) {
          record(scan, chunk);
          chunk.clear();
        }
      }
    } catch (IOException | LogException e) {
      complaint = String.valueOf(e.getMessage());
    }
    record(scan, chunk);
    history.record(ended(scan, complaint));
    return complaint;
  }

  private void begin(int scan, ScanKind kind, String source, long highWatermark) {
    history.record(new ScanBegun(scan, kind, source, highWatermark, clockNs.getAsLong()));
  }

  private void record(int scan, List<Observed> records) {
    for (int from = 0; from < records.size(); from += CHUNK) {
      int to = Math.min(records.size(), from + CHUNK);
      history.record(new Scanned(scan, records.subList(from, to)));
    }
  }

  /** A history is compressed and shared, so a message loses its directories before it is stored. */
  private static ScanEnded ended(int scan, String complaint) {
    return new ScanEnded(scan, complaint.replaceAll("(?<![\\w./])/(?:[^\\s/]+/)+", ".../"));
  }
}
