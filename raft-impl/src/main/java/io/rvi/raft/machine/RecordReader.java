package io.rvi.raft.machine;

import io.rvi.raft.ratis.EntryReader;
import io.rvi.raft.wire.AppendRequest;
import io.rvi.raft.wire.Query;
import io.rvi.raft.wire.ReadReply;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLog;

/** Reads applied records out of the Raft log. */
final class RecordReader {
  /**
   * The maximum payload bytes in a reply, well below the size limit of a frame. Each reader thread
   * holds its reply twice while it encodes it, so a small heap lowers the limit.
   */
  static final int ANSWER_BYTES_MAX =
      (int) Math.min(8 << 20, Runtime.getRuntime().maxMemory() / 128);

  /**
   * The maximum number of records in a reply. This limit is needed because empty records have no
   * payload but still take memory.
   */
  static final int ANSWER_RECORDS_MAX = 1 << 16;

  private final OffsetIndex index;

  RecordReader(OffsetIndex index) {
    this.index = index;
  }

  /** Serves a read. An unreadable log results in a {@code FAILED} reply, not an exception. */
  ReadReply read(RaftLog log, Query.Read query) {
    long highWatermark = index.end();
    if (query.fromOffset() < index.start() || query.fromOffset() > highWatermark) {
      return outOfRange();
    }
    RecordBuffer gathered = new RecordBuffer(Math.min(query.maxBytes(), ANSWER_BYTES_MAX));
    EntryReader entries = new EntryReader(log);
    long offset = query.fromOffset();
    try {
      while (offset < highWatermark && gathered.hasRoom()) {
        OffsetIndex.Location location = index.locate(offset);
        gathered.addFrom(batchAt(entries, location), offset - location.firstOffset());
        offset = location.firstOffset() + location.count();
      }
    } catch (IOException | IllegalArgumentException e) {
      // The start offset advances before a purge, so a read that races with the purge is reported
      // as out of range, and never as a damaged log.
      return offset < index.start()
          ? outOfRange()
          : new ReadReply(ReadReply.Verdict.FAILED, highWatermark, List.of(), e.toString());
    }
    return new ReadReply(ReadReply.Verdict.OK, highWatermark, gathered.payloads, "");
  }

  private ReadReply outOfRange() {
    long start = index.start();
    return new ReadReply(ReadReply.Verdict.OUT_OF_RANGE, index.end(), List.of(), "", start);
  }

  private static AppendRequest batchAt(EntryReader entries, OffsetIndex.Location location)
      throws IOException {
    LogEntryProto entry = entries.get(location.index());
    if (entry == null) {
      throw new IOException("log entry " + location.index() + " is missing");
    }
    return AppendRequest.parse(entry.getStateMachineLogEntry().getLogData());
  }

  /** The records gathered so far. */
  private static final class RecordBuffer {
    final List<byte[]> payloads = new ArrayList<>();
    private long room;
    private boolean full;

    RecordBuffer(int room) {
      this.room = room;
    }

    boolean hasRoom() {
      return !full;
    }

    void addFrom(AppendRequest batch, long skip) {
      ByteBuffer in = batch.records();
      for (long i = 0; i < skip; i++) {
        int length = in.getInt();
        in.position(in.position() + length);
      }
      while (in.hasRemaining() && !full) {
        int length = in.getInt();
        if (!payloads.isEmpty() && (length > room || payloads.size() == ANSWER_RECORDS_MAX)) {
          full = true;
        } else {
          byte[] payload = new byte[length];
          in.get(payload);
          payloads.add(payload);
          room -= length;
        }
      }
    }
  }
}
