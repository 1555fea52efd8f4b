package io.rvi.bench.internal.experiments.durability;

import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.LogRecord;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.check.Payload;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.trial.BoundedWait;
import io.rvi.spi.OfflineLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Counts one producer's lost records independently of the history and its checker. It compares the
 * sequence numbers that were acknowledged with those found in the payloads of the log.
 */
public final class AckLedger {

  private static final int READ_BYTES = 1 << 18;

  private final Set<Long> acked = new ConcurrentSkipListSet<>();
  private final Set<Long> served = new TreeSet<>();
  private final Set<Long> onDisks = new TreeSet<>();
  private boolean isServedToTheEnd;

  /** Records that the append with this sequence number was acknowledged. Thread-safe. */
  void acknowledged(long sequence) {
    acked.add(sequence);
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
        Batch batch =
            BoundedWait.result(
                log.read(next, READ_BYTES, Consistency.COMMITTED), patience, "reading the log");
        for (LogRecord record : batch.records()) {
          Payload.decode(record.payload()).ifPresent(told -> served.add(told.sequence()));
        }
        next = batch.nextOffset();
      }
      isServedToTheEnd = next >= end;
    } catch (TrialException notServed) {
      isServedToTheEnd = false;
    }
  }

  /**
   * Reads the log of a stopped replica.
   *
   * @return how many acknowledged records it holds
   */
  long readDisk(OfflineLog log) throws IOException {
    Set<Long> here = held(log);
    onDisks.addAll(here);
    return here.size();
  }

  /** The acknowledged records that a log holds. */
  Set<Long> held(OfflineLog log) throws IOException {
    Set<Long> here = new TreeSet<>();
    for (Optional<OfflineLog.Entry> e = log.next(); e.isPresent(); e = log.next()) {
      Payload.decode(e.get().payload()).ifPresent(told -> here.add(told.sequence()));
    }
    here.retainAll(acked);
    return here;
  }

  /**
   * The number of acknowledged records that are missing from the served log or, if the log could
   * not be read to its end, from every disk.
   */
  long lost() {
    Set<Long> found = isServedToTheEnd ? served : onDisks;
    return acked.stream().filter(sequence -> !found.contains(sequence)).count();
  }

  /** Writes a line for each acknowledged record. */
  void write(Path file) throws IOException {
    List<String> lines = new ArrayList<>(List.of(AckFile.HEADER));
    for (long sequence : acked) {
      String inLog = isServedToTheEnd ? String.valueOf(served.contains(sequence)) : "";
      lines.add(sequence + "," + inLog + "," + onDisks.contains(sequence));
    }
    Files.write(file, lines, StandardCharsets.US_ASCII);
  }
}
