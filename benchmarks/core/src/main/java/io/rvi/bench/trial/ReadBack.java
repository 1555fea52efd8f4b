package io.rvi.bench.trial;

import io.rvi.api.Consistency;
import io.rvi.api.LogRecord;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.os.LabException;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.trial.AckedOffsets.Ack;
import io.rvi.bench.trial.AckedSpans.Span;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Compares acknowledged records with what a cluster serves.
 *
 * <p>A record counts as lost only if there is evidence: its offset contains different bytes, the
 * log provably ends before it, or it was deleted in violation of the retention policy. Failed reads
 * prove nothing, and neither does an incomplete response from a stale leader.
 */
final class ReadBack {
  private static final int READ_BYTES = 1 << 20;
  private static final long RETRY_MS = 20;

  private final Cluster cluster;
  private final LongFunction<byte[]> records;
  private final long beganNs;
  private final Duration patience;
  private long giveUpNs;
  private long intact;
  private long lost;
  private long expired;
  private long unread;
  private @Nullable String firstLoss;
  private @Nullable String lastFailure;

  /**
   * Prepares one read-back.
   *
   * @param records returns the payload that was appended for a given stamp (a record's unique id)
   * @param beganNs a value of {@link System#nanoTime} from before the first record was sent
   * @param patience how long to retry without progress before leaving the remaining records unread
   */
  ReadBack(Cluster cluster, LongFunction<byte[]> records, long beganNs, Duration patience) {
    this.cluster = cluster;
    this.records = records;
    this.beganNs = beganNs;
    this.patience = patience;
    this.giveUpNs = System.nanoTime() + patience.toNanos();
  }

  /** Checks the acknowledged records of one partition. {@code acks} must be sorted by offset. */
  void check(ReplicatedLog log, List<Ack> acks) throws InterruptedException {
    int next = 0;
    while (next < acks.size() && System.nanoTime() - giveUpNs < 0) {
      int settled = settle(log, acks.subList(next, acks.size()));
      progress(settled > 0);
      next += settled;
    }
    unread += acks.size() - next;
  }

  /**
   * Checks a span of a long load. Its checksum cannot show how many records differ, so a span that
   * does not match counts as one lost record.
   */
  void check(ReplicatedLog log, Span span) throws InterruptedException {
    String place =
        "offsets %d to %d of %s-%d"
            .formatted(span.first(), span.end() - 1, log.topic(), log.partition());
    if (span.reused() > 0) {
      lose(span.reused(), "two records were acknowledged at one of the " + place);
    }
    long lostBefore = lost;
    long checksum = 0;
    long served = 0;
    boolean areWhole = true;
    long bytes = Math.max(1, records.apply(0).length);
    long next = span.first();
    while (next < span.end() && System.nanoTime() - giveUpNs < 0) {
      long from = next;
      long left = span.end() - from;
      for (LogRecord record : read(log, from, (int) Math.min(READ_BYTES, left * bytes))) {
        if (record.offset() == next && next < span.end()) {
          long stamp = ByteBuffer.wrap(Arrays.copyOf(record.payload(), Long.BYTES)).getLong();
          areWhole &= Arrays.equals(record.payload(), records.apply(stamp));
          checksum += AckedSpans.checksum(next++, stamp);
          served++;
        }
      }
      if (next == from) {
        next += explainAbsence(log, from, start -> Math.min(left, start - from), left);
      }
      progress(next > from);
    }
    if (!areWhole || (served == span.records() && checksum != span.checksum())) {
      lose(1, "at least one of the " + place + " holds a different record");
    } else if (served == span.records()) {
      intact += served;
    } else if (next < span.end()) {
      unread += served + span.end() - next;
    } else if (lost == lostBefore) {
      // Without its deleted records, the checksum cannot vouch for the rest of the span.
      expired += served;
    }
  }

  private void progress(boolean isMade) throws InterruptedException {
    if (isMade) {
      giveUpNs = System.nanoTime() + patience.toNanos();
    } else {
      TimeUnit.MILLISECONDS.sleep(RETRY_MS);
    }
  }

  /** Adds up the results of two read-backs, and keeps the detail of the graver or earlier one. */
  static LoadFinding.Records sum(LoadFinding.Records first, LoadFinding.Records second) {
    boolean isFirstGraver = first.lost() > 0 || (second.lost() == 0 && first.unread() > 0);
    return new LoadFinding.Records(
        first.intact() + second.intact(),
        first.lost() + second.lost(),
        first.expired() + second.expired(),
        first.unread() + second.unread(),
        (isFirstGraver ? first : second).detail());
  }

  /** The totals of all checks. */
  LoadFinding.Records result() {
    String detail = lost > 0 ? firstLoss : unread > 0 ? lastFailure : null;
    return new LoadFinding.Records(
        intact, lost, expired, unread, detail == null ? "" : Fleet.redact(detail));
  }

  /**
   * Checks the records at the start of the list, and returns how many were found to be intact, lost
   * or expired.
   */
  private int settle(ReplicatedLog log, List<Ack> acks) throws InterruptedException {
    long offset = acks.get(0).offset();
    int compared = compare(log, read(log, offset, bytesToRead(acks)), acks);
    if (compared > 0) {
      return compared;
    }
    LongUnaryOperator below = start -> acks.stream().takeWhile(ack -> ack.offset() < start).count();
    return (int) explainAbsence(log, offset, below, acks.size());
  }

  /** Returns the records from an offset on, or none if the read fails. */
  private List<LogRecord> read(ReplicatedLog log, long offset, int bytes)
      throws InterruptedException {
    String what = "reading " + place(log, offset);
    lastFailure = what + " returned nothing";
    try {
      return BoundedWait.result(log.read(offset, bytes, Consistency.COMMITTED), patience, what)
          .records();
    } catch (TrialException e) {
      lastFailure = e.getMessage();
      return List.of();
    }
  }

  /**
   * Returns a read size that covers only the first range of consecutive offsets, so that the gaps
   * in a sample are not read.
   */
  private int bytesToRead(List<Ack> acks) {
    int each = Math.max(1, records.apply(acks.get(0).stamp()).length);
    int count = 1;
    while (count < Math.min(acks.size(), READ_BYTES / each)
        && acks.get(count).offset() <= acks.get(count - 1).offset() + 1) {
      count++;
    }
    return count * each;
  }

  private int compare(ReplicatedLog log, List<LogRecord> served, List<Ack> acks) {
    int count = 0;
    for (LogRecord record : served) {
      for (; count < acks.size() && acks.get(count).offset() == record.offset(); count++) {
        if (Arrays.equals(record.payload(), records.apply(acks.get(count).stamp()))) {
          intact++;
        } else {
          lose(1, place(log, record.offset()) + " holds a different record");
        }
      }
    }
    return count;
  }

  /**
   * Looks for evidence of why an offset cannot be read, and returns how many records it accounts
   * for.
   *
   * @param below gives the number of the records in question that a start offset has deleted
   * @param remaining the number of those at or after the offset
   */
  private long explainAbsence(
      ReplicatedLog log, long offset, LongUnaryOperator below, long remaining)
      throws InterruptedException {
    try {
      long start = BoundedWait.result(log.startOffset(), patience, "asking for the log's start");
      if (offset < start) {
        long deleted = below.applyAsLong(start);
        if (mayHaveExpired()) {
          expired += deleted;
        } else {
          lose(deleted, place(log, offset) + " was deleted, though retention had to keep more");
        }
        return deleted;
      }
      if (endsBefore(log, offset)) {
        lose(remaining, place(log, offset) + " is beyond the end of the log");
        return remaining;
      }
      return 0;
    } catch (TrialException | LabException e) {
      // Drop this exception, because the failure of the read is more informative.
      return 0;
    }
  }

  /**
   * Whether retention may have deleted records. No record is older than the load, so the load's age
   * is used as the age of every record. The log's size is treated as unbounded, because it cannot
   * be derived from the records: Raft also logs every resent batch.
   */
  private boolean mayHaveExpired() {
    long ageNs = System.nanoTime() - beganNs;
    return CheckedLoad.retention(cluster)
        .map(policy -> policy.mayDelete(ageNs, Double.POSITIVE_INFINITY))
        .orElse(true);
  }

  /**
   * Whether the log provably ends before an offset. If the backend has no linearizable reads, the
   * proof requires the log end offset of every replica.
   */
  private boolean endsBefore(ReplicatedLog log, long offset)
      throws TrialException, InterruptedException {
    if (CheckedLoad.strongestRead(cluster) == Consistency.LINEARIZABLE) {
      return BoundedWait.result(
              log.highWatermark(Consistency.LINEARIZABLE), patience, "asking for the log's end")
          <= offset;
    }
    return cluster.describe(log.topic()).stream()
        .flatMap(topic -> topic.partitions().stream())
        .filter(one -> one.partition() == log.partition() && one.leader().isPresent())
        .filter(one -> one.replicaStates().size() >= one.replicas().size())
        .anyMatch(one -> one.replicaStates().stream().allMatch(state -> state.logEnd() <= offset));
  }

  private void lose(long count, String evidence) {
    lost += count;
    if (firstLoss == null) {
      firstLoss = evidence;
    }
  }

  private static String place(ReplicatedLog log, long offset) {
    return "offset " + offset + " of " + log.topic() + "-" + log.partition();
  }
}
