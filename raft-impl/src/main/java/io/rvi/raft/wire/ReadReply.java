package io.rvi.raft.wire;

import io.rvi.api.LogRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * The reply to {@link Query.Read}.
 *
 * @param highWatermark the replica's high watermark at the time of the read
 * @param payloads the records from the requested offset on; empty unless the verdict is {@link
 *     Verdict#OK}
 * @param complaint the error message for {@link Verdict#FAILED}, otherwise empty
 * @param startOffset the first retained offset for {@link Verdict#OUT_OF_RANGE}, otherwise 0
 */
public record ReadReply(
    Verdict verdict,
    long highWatermark,
    List<byte[]> payloads,
    String complaint,
    long startOffset) {

  private static final int HEADER_BYTES = 1 + 8 + 8 + 4;

  /** Whether a read succeeded. */
  public enum Verdict {
    /** The read succeeded. */
    OK(1),
    /** The offset lies outside the readable range, from the start offset to the high watermark. */
    OUT_OF_RANGE(2),
    /** The replica could not read its log. */
    FAILED(3);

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

  public ReadReply {
    payloads = List.copyOf(payloads);
  }

  /** Creates a reply without a start offset. */
  public ReadReply(Verdict verdict, long highWatermark, List<byte[]> payloads, String complaint) {
    this(verdict, highWatermark, payloads, complaint, 0);
  }

  /** Serializes the verdict, both offsets and the count, then each payload's length and bytes. */
  public ByteString encode() {
    List<byte[]> parts =
        verdict == Verdict.FAILED
            ? List.of(ByteString.copyFromUtf8(complaint).toByteArray())
            : payloads;
    int size = HEADER_BYTES;
    for (byte[] part : parts) {
      size += 4 + part.length;
    }
    ByteBuffer out = ByteBuffer.allocate(size);
    out.put(verdict.code()).putLong(highWatermark).putLong(startOffset).putInt(parts.size());
    for (byte[] part : parts) {
      out.putInt(part.length).put(part);
    }
    return UnsafeByteOperations.unsafeWrap(out.array());
  }

  /** Parses the output of {@link #encode}. */
  public static ReadReply parse(ByteString bytes) {
    ByteBuffer in = bytes.asReadOnlyByteBuffer();
    Verdict verdict = Verdict.of(in.get());
    long highWatermark = in.getLong();
    long startOffset = in.getLong();
    int count = in.getInt();
    List<byte[]> parts = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      byte[] part = new byte[in.getInt()];
      in.get(part);
      parts.add(part);
    }
    return verdict == Verdict.FAILED
        ? new ReadReply(
            verdict, highWatermark, List.of(), ByteString.copyFrom(parts.get(0)).toStringUtf8())
        : new ReadReply(verdict, highWatermark, parts, "", startOffset);
  }

  /** Returns the payloads as records with consecutive offsets, starting at {@code fromOffset}. */
  public List<LogRecord> records(long fromOffset) {
    List<LogRecord> records = new ArrayList<>(payloads.size());
    for (byte[] payload : payloads) {
      records.add(new LogRecord(fromOffset + records.size(), payload));
    }
    return records;
  }
}
