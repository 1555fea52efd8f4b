package io.rvi.bench.history;

import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import java.util.List;

/**
 * One entry of a history, which records the operations on one log. Each append or read is a single
 * event, written when it completes. A scan of the whole log takes several events.
 */
public sealed interface HistoryEvent {
  /** The timestamp of something that never happened. */
  long NEVER_NS = Long.MAX_VALUE;

  /**
   * The first event, which identifies the log.
   *
   * @param log the topic and partition, for messages
   * @param replicas the replica names, as used by offline scans
   */
  record Begun(String log, List<String> replicas) implements HistoryEvent {
    public Begun {
      replicas = List.copyOf(replicas);
    }
  }

  /**
   * An append.
   *
   * @param producer the producer's id, 0 or more
   * @param sequence the position of the append in the producer's call order, from 0
   * @param hash the hash of the payload
   * @param intendedNs the scheduled send time
   * @param sentNs the actual send time
   * @param endedNs the completion time, or {@link #NEVER_NS} if the append was still in flight when
   *     the history was closed
   * @param offset the acknowledged offset, or -1 unless the append was committed
   */
  record Append(
      int producer,
      long sequence,
      int hash,
      long intendedNs,
      long sentNs,
      long endedNs,
      AppendOutcome outcome,
      long offset)
      implements HistoryEvent {}

  /**
   * A record that a reader or a scan observed.
   *
   * @param producer the producer id in the payload, or -1 if the payload is foreign or corrupt
   * @param sequence the sequence number in the payload
   * @param hash the hash of the payload
   */
  record Observed(long offset, int producer, long sequence, int hash) {}

  /**
   * A successful read, or a high watermark query, which returns no records.
   *
   * @param reader the reader's id; each reader has at most one read in flight
   * @param endedNs the time at which the response arrived
   * @param highWatermark the high watermark in the response
   */
  record Read(
      int reader,
      Consistency consistency,
      long sentNs,
      long endedNs,
      long highWatermark,
      List<Observed> records)
      implements HistoryEvent {
    public Read {
      records = List.copyOf(records);
    }
  }

  /** A read that failed. */
  record ReadFailed(int reader, long sentNs, long endedNs, ErrorCode code)
      implements HistoryEvent {}

  /** The source of a scan. */
  enum ScanKind {
    /** The log as the cluster serves it, after the load has ended and all faults have healed. */
    LIVE,
    /** The directory of one stopped replica. */
    OFFLINE
  }

  /**
   * The start of a scan of the whole log.
   *
   * @param scan the scan's number in this history, from 0
   * @param source the name of the reader or, for an offline scan, of the replica
   * @param highWatermark the offset below which records are known to be committed. For a live scan,
   *     this is the offset up to which it reads. For an offline scan, it is the high watermark that
   *     the replica had stored
   */
  record ScanBegun(int scan, ScanKind kind, String source, long highWatermark, long startedNs)
      implements HistoryEvent {}

  /** The next records of a scan, in the order in which they were read. */
  record Scanned(int scan, List<Observed> records) implements HistoryEvent {
    public Scanned {
      records = List.copyOf(records);
    }
  }

  /**
   * A scan found that the records at its position have been deleted, and skipped to the start of
   * the log.
   *
   * @param startOffset the offset of the first record that has not been deleted
   * @param seenNs the time at which the scan noticed the deletion
   * @param policy the retention policy, which defines what the log had to keep
   * @param recordBytes the record size of each producer, indexed by producer id; the last size also
   *     applies to all higher ids
   */
  record Deleted(
      int scan, long startOffset, long seenNs, RetentionPolicy policy, List<Integer> recordBytes)
      implements HistoryEvent {
    public Deleted {
      recordBytes = List.copyOf(recordBytes);
      if (startOffset < 0 || recordBytes.isEmpty()) {
        throw new IllegalArgumentException("a deletion needs a start offset and a record size");
      }
    }
  }

  /**
   * The end of a scan.
   *
   * @param complaint why the scan stopped early, or empty if it read the whole log
   */
  record ScanEnded(int scan, String complaint) implements HistoryEvent {}
}
