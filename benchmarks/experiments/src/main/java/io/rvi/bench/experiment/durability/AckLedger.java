package io.rvi.bench.experiment.durability;

import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.LogRecord;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.history.Payload;
import io.rvi.bench.trial.BoundedWait;
import io.rvi.spi.OfflineLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Counts one producer's lost records independently of the history and its checker. It compares the
 * sequence numbers that were acknowledged with those found in the payloads of the log. A record
 * below the log's start counts as found, because only the checker can judge a deletion.
 */
final class AckLedger {

  private static final int READ_BYTES = 1 << 18;

  private final Set<Long> acked = new ConcurrentSkipListSet<>();

  /** The sequence number that was last acknowledged at each offset. */
  private final NavigableMap<Long, Long> byOffset = new ConcurrentSkipListMap<>();

  private final Set<Long> deleted = new TreeSet<>();
  private final Set<Long> served = new TreeSet<>();
  private final Set<Long> onDisks = new TreeSet<>();
  private boolean isServedToTheEnd;

  /** Records that the append with this sequence number was acknowledged. Thread-safe. */
  void acknowledged(long sequence, long offset) {
    acked.add(sequence);
    byOffset.put(offset, sequence);
  }

  /** The number of records acknowledged so far. */
  long acked() {
    return acked.size();
  }

  /** Reads the log through a client, up to the high watermark. */
  void readServed(ReplicatedLog log, Consistency consistency, Duration patience)
      throws InterruptedException {
    try {
      long end =
          BoundedWait.result(
              log.highWatermark(consistency), patience, "asking for the high watermark");
      long untilNs = System.nanoTime() + patience.toNanos();
      long next = 0;
      while (next < end && System.nanoTime() < untilNs) {
        next = readBatch(log, next, patience);
      }
      isServedToTheEnd = next >= end;
    } catch (TrialException notServed) {
      isServedToTheEnd = false;
    }
  }

  /** Reads one batch, and returns the offset at which to continue. */
  private long readBatch(ReplicatedLog log, long next, Duration patience)
      throws TrialException, InterruptedException {
    try {
      Batch batch =
          BoundedWait.result(
              log.read(next, READ_BYTES, Consistency.COMMITTED), patience, "reading the log");
      for (LogRecord record : batch.records()) {
        Payload.decode(record.payload()).ifPresent(told -> served.add(told.sequence()));
      }
      return batch.nextOffset();
    } catch (TrialException e) {
      long start = BoundedWait.result(log.startOffset(), patience, "asking for the log's start");
      if (start <= next) {
        throw e;
      }
      deleted.addAll(byOffset.subMap(next, start).values());
      return start;
    }
  }

  /**
   * Reads the log of a stopped replica.
   *
   * @return the number of acknowledged records in that log
   */
  long readDisk(OfflineLog log) throws IOException {
    Set<Long> here = held(log);
    onDisks.addAll(here);
    if (!isServedToTheEnd) {
      deleted.addAll(byOffset.headMap(log.startOffset()).values());
    }
    return here.size();
  }

  /**
   * Returns the sequence numbers of the acknowledged records that are in a log, including those
   * that retention has deleted.
   */
  Set<Long> held(OfflineLog log) throws IOException {
    Set<Long> here = new TreeSet<>(byOffset.headMap(log.startOffset()).values());
    for (Optional<OfflineLog.Entry> e = log.next(); e.isPresent(); e = log.next()) {
      Payload.decode(e.get().payload()).ifPresent(told -> here.add(told.sequence()));
    }
    here.retainAll(acked);
    return here;
  }

  /**
   * Returns the number of acknowledged records that are missing from the log that the cluster
   * serves. If that log could not be read to its end, counts the records that are missing from
   * every disk instead.
   */
  long lost() {
    Set<Long> found = isServedToTheEnd ? served : onDisks;
    return retained().stream().filter(sequence -> !found.contains(sequence)).count();
  }

  private List<Long> retained() {
    return acked.stream().filter(sequence -> !deleted.contains(sequence)).toList();
  }

  /** Writes a line for each acknowledged record that retention has not deleted. */
  void write(Path file) throws IOException {
    List<String> lines = new ArrayList<>(List.of(AckFile.HEADER));
    for (long sequence : retained()) {
      String inLog = isServedToTheEnd ? String.valueOf(served.contains(sequence)) : "";
      lines.add(sequence + "," + inLog + "," + onDisks.contains(sequence));
    }
    Files.write(file, lines, StandardCharsets.US_ASCII);
  }
}
