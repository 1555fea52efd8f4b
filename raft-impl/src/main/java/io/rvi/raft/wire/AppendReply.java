package io.rvi.raft.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * The result of applying a batch's log entry.
 *
 * @param baseOffset the offset of the batch's first record for {@link Verdict#STORED}, the high
 *     watermark for {@link Verdict#UNKNOWN_PRODUCER}, and otherwise -1
 * @param epoch the term of the applied entry
 */
public record AppendReply(Verdict verdict, long baseOffset, long epoch) {
  private static final int BYTES = 1 + 8 + 8;

  /** Whether the batch was stored. */
  public enum Verdict {
    /** The records are in the log, stored by this entry or by an earlier copy of the batch. */
    STORED(1),
    /**
     * Nothing was stored, because an earlier batch of the producer has not been stored and the
     * producer may still send it.
     */
    OUT_OF_SEQUENCE(2),
    /**
     * The batch is already settled, which means that the producer has declared that it will not
     * send it again. If the batch was stored, its offsets are no longer known.
     */
    SETTLED(3),
    /**
     * This entry stored nothing, because the partition does not know the producer, and has
     * forgotten batches above {@link AppendRequest#offsetMin}. An earlier copy may be among them.
     */
    UNKNOWN_PRODUCER(4);

    private final byte code;

    Verdict(int code) {
      this.code = (byte) code;
    }

    /** The code of this verdict on the wire. */
    byte code() {
      return code;
    }

    /** Returns the verdict that has this code. */
    static Verdict of(byte code) {
      return Arrays.stream(values())
          .filter(verdict -> verdict.code == code)
          .findFirst()
          .orElseThrow(() -> new IllegalArgumentException("no verdict has the code " + code));
    }
  }

  /** Serializes the reply. */
  public ByteString encode() {
    ByteBuffer out = ByteBuffer.allocate(BYTES);
    out.put(verdict.code()).putLong(baseOffset).putLong(epoch);
    return UnsafeByteOperations.unsafeWrap(out.array());
  }

  /** Parses the output of {@link #encode}. */
  public static AppendReply parse(ByteString bytes) {
    ByteBuffer in = bytes.asReadOnlyByteBuffer();
    Verdict verdict = Verdict.of(in.get());
    return new AppendReply(verdict, in.getLong(), in.getLong());
  }
}
