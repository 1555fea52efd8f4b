package io.rvi.raft.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * Reads the entries of one segment file.
 *
 * <p>Ratis writes the header {@code RaftLog1} and then, for each entry, its length as a varint, the
 * entry, and a CRC32C of both. It preallocates the file with zeros, so the last entry is followed
 * by zeros or the end of the file.
 *
 * <p>A torn write leaves the start of an entry, followed by zeros or the end of the file and by no
 * further entry (see {@link TornTail}). Any other invalid data is damage, because a complete entry
 * with a wrong length or checksum may have been acknowledged.
 *
 * <p>The scanner holds the whole file in memory and is not thread-safe.
 */
public final class SegmentScanner {
  static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);

  /** The smallest unit that a disk writes. */
  private static final int SECTOR_BYTES = 512;

  private final byte[] bytes;

  /** The position after the last non-zero byte. */
  private final int written;

  private int position;

  /** The index of the last entry read; initially the index before the file's first entry. */
  private long lastIndex;

  private long lastTerm;
  private State state = State.ENTRIES;
  private String complaint = "";

  /** The state of the scan. */
  public enum State {
    /** There may be more entries. */
    ENTRIES,
    /** Nothing was written after the last entry. */
    END,
    /** A torn write follows the last entry. */
    TORN,
    /** The scan reached data that is neither an entry nor a torn write. */
    DAMAGED
  }

  private SegmentScanner(byte[] bytes, long firstIndex) {
    this.bytes = bytes;
    this.written = endOfWritten(bytes);
    this.lastIndex = firstIndex - 1;
  }

  /**
   * Opens a file.
   *
   * @throws IOException if the file cannot be read; the message names it
   */
  public static SegmentScanner open(SegmentFile file) throws IOException {
    SegmentScanner scanner = new SegmentScanner(Files.readAllBytes(file.path()), file.firstIndex());
    scanner.skipHeader();
    return scanner;
  }

  /** The next entry, or empty if there is none, in which case {@link #state} gives the reason. */
  public Optional<LogEntryProto> next() {
    if (state != State.ENTRIES) {
      return Optional.empty();
    }
    if (position >= written) {
      state = State.END;
      return Optional.empty();
    }
    return readEntry();
  }

  public State state() {
    return state;
  }

  /** The file position of the next entry, or of the data at which the scan stopped. */
  public long position() {
    return position;
  }

  /** A description of the damage, if the state is {@link State#DAMAGED}. */
  public String complaint() {
    return complaint;
  }

  /**
   * Whether the scan stopped at an entry that has a sector into which nothing of it was written.
   */
  boolean isAtHole() {
    if (state != State.DAMAGED) {
      return false;
    }
    long end =
        EntryFrame.at(bytes, position, written)
            .map(EntryFrame::end)
            .orElse((long) position + EntryFrame.LENGTH_BYTES_MAX);
    for (int from = position; from < Math.min(end, written); ) {
      int to = Math.min(bytes.length, (from / SECTOR_BYTES + 1) * SECTOR_BYTES);
      if (IntStream.range(from, to).allMatch(at -> bytes[at] == 0)) {
        return true;
      }
      from = to;
    }
    return false;
  }

  private void skipHeader() {
    if (written == 0) {
      state = State.END; // The file was created but never written.
      return;
    }
    for (int i = 0; i < HEADER.length; i++) {
      if (i >= bytes.length || bytes[i] != HEADER[i]) {
        stop(i >= written ? State.TORN : State.DAMAGED, "its header is not RaftLog1");
        return;
      }
    }
    position = HEADER.length;
  }

  private Optional<LogEntryProto> readEntry() {
    Optional<EntryFrame> found = EntryFrame.at(bytes, position, written);
    if (found.isEmpty()) {
      boolean unfinished = EntryFrame.isLengthUnfinished(bytes, position, written);
      return stop(
          unfinished ? State.TORN : State.DAMAGED, "an entry's length is not a valid number");
    }
    EntryFrame frame = found.get();
    if (!frame.isWhole(bytes)) {
      return frame.isUnfinished(bytes, written)
          ? stopAtUnfinished(frame)
          : stop(State.DAMAGED, "an entry's length or checksum is wrong");
    }
    try {
      LogEntryProto entry = LogEntryProto.parser().parseFrom(bytes, frame.body(), frame.length());
      position = (int) frame.end();
      lastIndex = entry.getIndex();
      lastTerm = entry.getTerm();
      return Optional.of(entry);
    } catch (InvalidProtocolBufferException e) {
      return stop(State.DAMAGED, "an entry can't be read: " + e.getMessage());
    }
  }

  private Optional<LogEntryProto> stopAtUnfinished(EntryFrame frame) {
    Optional<String> objection =
        new TornTail(bytes, written).objection(position, TermIndex.valueOf(lastTerm, lastIndex));
    String why = "an entry's length is " + frame.length();
    return objection.isPresent()
        ? stop(State.DAMAGED, why + ", but " + objection.get())
        : stop(State.TORN, why);
  }

  private Optional<LogEntryProto> stop(State at, String why) {
    state = at;
    complaint = why;
    return Optional.empty();
  }

  private static int endOfWritten(byte[] bytes) {
    int end = bytes.length;
    while (end > 0 && bytes[end - 1] == 0) {
      end--;
    }
    return end;
  }
}
