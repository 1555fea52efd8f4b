package io.rvi.isr.node;

import io.rvi.isr.batch.BatchBytes;
import io.rvi.isr.batch.BatchException;
import io.rvi.isr.batch.BatchHeader;
import io.rvi.isr.protocol.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A record batch inside a buffer, referenced without copying.
 *
 * @param bytes the buffer; its own position and limit are ignored
 * @param position the index of the batch's first byte
 * @param header the batch's validated header
 * @param placed whether a leader has already assigned the batch's offset and epoch
 */
record StoredBatch(ByteBuffer bytes, int position, BatchHeader header, boolean placed)
    implements RecordBatch {
  private static final int NO_PLACE = -1;

  /**
   * Parses the batches of a fetch response and verifies their checksums. The follower verifies the
   * batches before it appends them, because a corrupt response can be fetched again, whereas a
   * failed append halts the replica.
   */
  static List<StoredBatch> ofLeader(ByteBuffer bytes) throws BatchException {
    List<StoredBatch> batches = new ArrayList<>();
    int position = bytes.position();
    while (position < bytes.limit()) {
      BatchHeader header = BatchBytes.checked(bytes, position);
      batches.add(new StoredBatch(bytes, position, header, true));
      position += header.bytes();
    }
    return batches;
  }

  /** A view of the buffer whose position and limit enclose this batch. */
  ByteBuffer slice() {
    return bytes.duplicate().limit(end()).position(position);
  }

  /** The index of the first byte after the batch. */
  int end() {
    return position + header.bytes();
  }

  @Override
  public int count() {
    return header.recordCount();
  }

  /** The size of the batch in the log. */
  int sizeBytes() {
    return header.bytes();
  }

  @Override
  public long baseOffset() {
    return placed ? header.baseOffset() : NO_PLACE;
  }

  @Override
  public long epoch() {
    return placed ? header.epoch() : NO_PLACE;
  }

  @Override
  public long producerId() {
    return header.producerId();
  }

  @Override
  public int producerEpoch() {
    return header.producerEpoch();
  }

  @Override
  public long firstSequence() {
    return header.baseSequence();
  }
}
