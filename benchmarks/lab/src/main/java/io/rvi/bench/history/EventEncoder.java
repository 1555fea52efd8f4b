package io.rvi.bench.history;

import io.rvi.api.Consistency;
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
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Encodes each event as a tag followed by varints (7 bits per byte, low bits first). Timestamps,
 * offsets and sequence numbers are delta-encoded to keep them short. Hashes do not compress, so a
 * hash is omitted if it can be recomputed from the record's producer, sequence number and size.
 */
final class EventEncoder {
  static final int BEGUN = 1;
  static final int APPEND = 2;
  static final int READ = 3;
  static final int READ_FAILED = 4;
  static final int SCAN_BEGUN = 5;
  static final int SCANNED = 6;
  static final int SCAN_ENDED = 7;
  static final int END = 8;
  static final int DELETED = 10;

  /** An append flag, stored in the same byte as the outcome: the append completed. */
  static final int ENDED = 0x10;

  /** An append flag: the time deltas are in units of {@link HistoryClock#GRAIN_NS}. */
  static final int COARSE = 0x20;

  /**
   * The tag of a size marker, which gives the size of the records that follow. A size marker is not
   * an event.
   */
  static final int PAYLOAD_BYTES = 9;

  /**
   * The largest record size for which hashes are omitted. For a larger record, recomputing the hash
   * costs more than storing it.
   */
  static final int PAYLOAD_BYTES_MAX = 4 << 10;

  private final DataOutputStream out;
  private long lastNs;
  private long lastIntendedNs;
  private long lastOffset;
  private long lastSequence;

  /** The current record size, or 0 if it is unknown. */
  private int payloadBytes;

  EventEncoder(DataOutputStream out) {
    this.out = out;
  }

  void write(HistoryEvent event) throws IOException {
    if (event instanceof Append append) {
      write(append);
    } else if (event instanceof Read read) {
      write(read);
    } else if (event instanceof Scanned scanned) {
      out.writeByte(SCANNED);
      number(scanned.scan());
      records(scanned.records());
    } else if (event instanceof ReadFailed failed) {
      out.writeByte(READ_FAILED);
      number(failed.reader());
      time(failed.sentNs());
      time(failed.endedNs());
      text(failed.code().name());
    } else if (event instanceof ScanBegun begun) {
      write(begun);
    } else if (event instanceof ScanEnded ended) {
      out.writeByte(SCAN_ENDED);
      number(ended.scan());
      text(ended.complaint());
    } else if (event instanceof Begun begun) {
      write(begun);
    } else if (event instanceof Deleted deleted) {
      write(deleted);
    }
  }

  /** Declares the size of the records that follow. */
  void payloadBytes(int bytes) throws IOException {
    if (bytes >= Payload.BYTES_MIN && bytes <= PAYLOAD_BYTES_MAX) {
      out.writeByte(PAYLOAD_BYTES);
      number(bytes);
      payloadBytes = bytes;
    }
  }

  /** Writes the end marker, which shows that the history is complete. */
  void end() throws IOException {
    out.writeByte(END);
  }

  private void write(Begun begun) throws IOException {
    out.writeByte(BEGUN);
    text(begun.log());
    number(begun.replicas().size());
    for (String replica : begun.replicas()) {
      text(replica);
    }
  }

  private void write(Append append) throws IOException {
    out.writeByte(APPEND);
    record(append.producer(), append.sequence(), append.hash());
    boolean ended = append.endedNs() != HistoryEvent.NEVER_NS;
    long[] stepsNs = {
      append.intendedNs() - lastIntendedNs,
      append.sentNs() - append.intendedNs(),
      ended ? append.endedNs() - append.sentNs() : 0
    };
    boolean isCoarse = Arrays.stream(stepsNs).allMatch(step -> step % HistoryClock.GRAIN_NS == 0);
    out.writeByte(append.outcome().code() | (ended ? ENDED : 0) | (isCoarse ? COARSE : 0));
    for (int i = 0; i < (ended ? 3 : 2); i++) {
      number(zigzag(stepsNs[i] / (isCoarse ? HistoryClock.GRAIN_NS : 1)));
    }
    lastIntendedNs = append.intendedNs();
    if (append.outcome() == AppendOutcome.COMMITTED) {
      offset(append.offset());
    }
  }

  private void write(Read read) throws IOException {
    out.writeByte(READ);
    number(read.reader());
    out.writeByte(read.consistency() == Consistency.LINEARIZABLE ? 1 : 0);
    time(read.sentNs());
    time(read.endedNs());
    number(read.highWatermark());
    records(read.records());
  }

  private void write(ScanBegun begun) throws IOException {
    out.writeByte(SCAN_BEGUN);
    number(begun.scan());
    out.writeByte(begun.kind() == ScanKind.OFFLINE ? 1 : 0);
    text(begun.source());
    number(begun.highWatermark());
    time(begun.startedNs());
  }

  private void write(Deleted deleted) throws IOException {
    out.writeByte(DELETED);
    number(deleted.scan());
    number(deleted.startOffset());
    time(deleted.seenNs());
    number(deleted.policy().bytes());
    number(deleted.policy().ageMs());
    number(deleted.policy().ageMsMin());
    number(deleted.recordBytes().size());
    for (int bytes : deleted.recordBytes()) {
      number(bytes);
    }
  }

  private void records(List<Observed> records) throws IOException {
    number(records.size());
    for (Observed one : records) {
      offset(one.offset());
      record(one.producer(), one.sequence(), one.hash());
    }
  }

  private void record(int producer, long sequence, int hash) throws IOException {
    boolean follows = payloadBytes > 0 && Payload.hash(producer, sequence, payloadBytes) == hash;
    number((long) producer << 1 | (follows ? 1 : 0));
    number(zigzag(sequence - lastSequence));
    lastSequence = sequence;
    if (!follows) {
      out.writeInt(hash);
    }
  }

  private void time(long timeNs) throws IOException {
    number(zigzag(timeNs - lastNs));
    lastNs = timeNs;
  }

  /** Writes an offset as a delta. The delta is usually 1, which takes one byte. */
  private void offset(long offset) throws IOException {
    number(zigzag(offset - lastOffset));
    lastOffset = offset;
  }

  private static long zigzag(long value) {
    return (value << 1) ^ (value >> 63);
  }

  private void number(long value) throws IOException {
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      out.writeByte((int) ((rest & 0x7f) | 0x80));
      rest >>>= 7;
    }
    out.writeByte((int) rest);
  }

  private void text(String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    number(bytes.length);
    out.write(bytes);
  }
}
