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
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decodes the output of {@link EventEncoder}, as well as the earlier versions of the format. */
final class EventDecoder {
  /** The maximum length of a string or list in a history. A larger length means corruption. */
  private static final int LENGTH_MAX = 1 << 20;

  private final DataInputStream in;
  private final boolean isFirstVersion;

  /**
   * Caches record hashes. They are slow to compute, and the same hash is needed for a record's
   * append and for each read and scan that returns the record.
   */
  private final @Nullable Payload[] hashed = new Payload[1 << 15];

  private long lastNs;
  private long lastIntendedNs;
  private long lastOffset;
  private long lastSequence;
  private int payloadBytes;

  /**
   * Creates a decoder.
   *
   * @param isFirstVersion whether the input has format version 1, which stores every hash and
   *     encodes every timestamp as a delta from the previous one
   */
  EventDecoder(DataInputStream in, boolean isFirstVersion) {
    this.in = in;
    this.isFirstVersion = isFirstVersion;
  }

  /**
   * Returns the next event, or empty at the end marker.
   *
   * @throws java.io.EOFException if the input ends without that marker
   */
  Optional<HistoryEvent> next() throws IOException {
    int tag = in.readUnsignedByte();
    while (tag == EventEncoder.PAYLOAD_BYTES) {
      // Size markers can be consecutive: each producer writes one and may then append nothing.
      payloadBytes = payloadLength();
      Arrays.fill(hashed, null);
      tag = in.readUnsignedByte();
    }
    return switch (tag) {
      case EventEncoder.BEGUN -> Optional.of(begun());
      case EventEncoder.APPEND -> Optional.of(append());
      case EventEncoder.READ -> Optional.of(read());
      case EventEncoder.READ_FAILED -> Optional.of(readFailed());
      case EventEncoder.SCAN_BEGUN -> Optional.of(scanBegun());
      case EventEncoder.SCANNED -> Optional.of(new Scanned((int) number(), records()));
      case EventEncoder.SCAN_ENDED -> Optional.of(new ScanEnded((int) number(), text()));
      case EventEncoder.DELETED -> Optional.of(deleted());
      case EventEncoder.END -> Optional.empty();
      default -> throw new IOException("unknown tag " + tag);
    };
  }

  private Begun begun() throws IOException {
    String log = text();
    int count = length();
    List<String> replicas = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      replicas.add(text());
    }
    return new Begun(log, replicas);
  }

  private Append append() throws IOException {
    if (isFirstVersion) {
      return appendOfFirstVersion();
    }
    Payload of = payload();
    int flags = in.readUnsignedByte();
    long unitNs = (flags & EventEncoder.COARSE) != 0 ? HistoryClock.GRAIN_NS : 1;
    long intendedNs = lastIntendedNs + unitNs * unzigzag(number());
    long sentNs = intendedNs + unitNs * unzigzag(number());
    lastIntendedNs = intendedNs;
    boolean ended = (flags & EventEncoder.ENDED) != 0;
    long endedNs = ended ? sentNs + unitNs * unzigzag(number()) : HistoryEvent.NEVER_NS;
    return append(of, flags, intendedNs, sentNs, endedNs);
  }

  private Append appendOfFirstVersion() throws IOException {
    Payload of = payload();
    long intendedNs = time();
    long sentNs = time();
    int flags = in.readUnsignedByte();
    long endedNs = (flags & EventEncoder.ENDED) != 0 ? time() : HistoryEvent.NEVER_NS;
    return append(of, flags, intendedNs, sentNs, endedNs);
  }

  private Append append(Payload of, int flags, long intendedNs, long sentNs, long endedNs)
      throws IOException {
    AppendOutcome outcome = AppendOutcome.ofCode(flags & 0x0f);
    long offset = outcome == AppendOutcome.COMMITTED ? offset() : -1;
    return new Append(
        of.producer(), of.sequence(), of.hash(), intendedNs, sentNs, endedNs, outcome, offset);
  }

  private Read read() throws IOException {
    int reader = (int) number();
    Consistency consistency = flag() ? Consistency.LINEARIZABLE : Consistency.COMMITTED;
    long sentNs = time();
    long endedNs = time();
    long highWatermark = number();
    return new Read(reader, consistency, sentNs, endedNs, highWatermark, records());
  }

  private ReadFailed readFailed() throws IOException {
    int reader = (int) number();
    long sentNs = time();
    long endedNs = time();
    return new ReadFailed(reader, sentNs, endedNs, ErrorCode.valueOf(text()));
  }

  private ScanBegun scanBegun() throws IOException {
    int scan = (int) number();
    ScanKind kind = flag() ? ScanKind.OFFLINE : ScanKind.LIVE;
    String source = text();
    long highWatermark = number();
    return new ScanBegun(scan, kind, source, highWatermark, time());
  }

  private Deleted deleted() throws IOException {
    int scan = (int) number();
    long startOffset = number();
    long seenNs = time();
    RetentionPolicy policy = new RetentionPolicy(number(), number(), number());
    List<Integer> recordBytes = new ArrayList<>();
    for (int left = length(); left > 0; left--) {
      recordBytes.add((int) number());
    }
    return new Deleted(scan, startOffset, seenNs, policy, recordBytes);
  }

  private List<Observed> records() throws IOException {
    int count = length();
    List<Observed> records = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      long offset = offset();
      Payload of = payload();
      records.add(new Observed(offset, of.producer(), of.sequence(), of.hash()));
    }
    return records;
  }

  private Payload payload() throws IOException {
    long producer = number();
    if (isFirstVersion) {
      return new Payload((int) producer, number(), in.readInt());
    }
    lastSequence += unzigzag(number());
    boolean follows = (producer & 1) == 1;
    if (follows && payloadBytes == 0) {
      throw new IOException("a hash is missing, and the size of the record is not known");
    }
    int of = (int) (producer >>> 1);
    return follows ? withHash(of, lastSequence) : new Payload(of, lastSequence, in.readInt());
  }

  private Payload withHash(int producer, long sequence) {
    int slot = Math.floorMod(sequence * 31 + producer, hashed.length);
    Payload known = hashed[slot];
    if (known == null || known.producer() != producer || known.sequence() != sequence) {
      known = new Payload(producer, sequence, Payload.hash(producer, sequence, payloadBytes));
      hashed[slot] = known;
    }
    return known;
  }

  private boolean flag() throws IOException {
    int flag = in.readUnsignedByte();
    if (flag > 1) {
      throw new IOException("neither 0 nor 1: " + flag);
    }
    return flag == 1;
  }

  private long time() throws IOException {
    lastNs += unzigzag(number());
    return lastNs;
  }

  private long offset() throws IOException {
    lastOffset += unzigzag(number());
    return lastOffset;
  }

  private static long unzigzag(long value) {
    return (value >>> 1) ^ -(value & 1);
  }

  private long number() throws IOException {
    long value = 0;
    int shift = 0;
    int next;
    do {
      next = in.readUnsignedByte();
      value |= (long) (next & 0x7f) << shift;
      shift += 7;
    } while ((next & 0x80) != 0 && shift < Long.SIZE);
    return value;
  }

  private int payloadLength() throws IOException {
    int bytes = length();
    if (bytes < Payload.BYTES_MIN || bytes > EventEncoder.PAYLOAD_BYTES_MAX) {
      throw new IOException("impossible size of records " + bytes);
    }
    return bytes;
  }

  private int length() throws IOException {
    long length = number();
    if (length < 0 || length > LENGTH_MAX) {
      throw new IOException("impossible length " + length);
    }
    return (int) length;
  }

  private String text() throws IOException {
    return new String(in.readNBytes(length()), StandardCharsets.UTF_8);
  }
}
