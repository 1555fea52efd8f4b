package io.rvi.raft.client;

import io.rvi.raft.wire.AppendRequest;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** A batch that has been sent at least once and awaits its outcome. Its records never change. */
final class SentBatch {
  private final List<PendingRecord> records;
  private final long firstSequence;
  private long floor;
  private ByteString content;
  private long sentAt;
  private long sends;

  /** The attempts that the current connection has yet to answer. */
  private int unanswered;

  SentBatch(UUID producer, long firstSequence, long floor, List<PendingRecord> records) {
    this.records = List.copyOf(records);
    this.firstSequence = firstSequence;
    this.floor = floor;
    this.content =
        AppendRequest.encode(
            producer, firstSequence, floor, records.stream().map(PendingRecord::payload).toList());
  }

  List<PendingRecord> records() {
    return records;
  }

  long firstSequence() {
    return firstSequence;
  }

  /** When the batch was last sent, in {@link Clock#now} time. */
  long sentAt() {
    return sentAt;
  }

  /**
   * Returns the encoded request, and records the send time. The request's floor, which is the
   * lowest sequence number that the client still awaits, is first set to {@code floorNow}.
   */
  ByteString content(long floorNow, long now) {
    if (floorNow != floor) {
      floor = floorNow;
      content = AppendRequest.withFloor(content, floorNow);
    }
    sentAt = now;
    sends++;
    unanswered++;
    return content;
  }

  /**
   * Whether the batch was sent more than once. If so, the batch may have been stored even though
   * one attempt was refused.
   */
  boolean wasResent() {
    return sends > 1;
  }

  /** Records that an attempt on the current connection has ended. */
  void answered() {
    unanswered--;
  }

  /** Records that the current connection has been closed. */
  void disconnected() {
    unanswered = 0;
  }

  /** Whether the connection or the node may still be working on this batch. */
  boolean isInFlight() {
    return unanswered > 0;
  }

  /** Whether all records of this batch have completed. */
  boolean ended() {
    // Check every record. Records can expire out of order, because appending threads read the clock
    // before they enqueue.
    return records.stream().allMatch(PendingRecord::ended);
  }
}
