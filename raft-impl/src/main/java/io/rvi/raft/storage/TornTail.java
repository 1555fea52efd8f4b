package io.rvi.raft.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.thirdparty.com.google.protobuf.WireFormat;

/**
 * Distinguishes a torn write from an entry with a corrupt length field. Both look like an entry
 * that extends past the written part of the file.
 *
 * <p>Two tests reveal corruption. First, a torn write is the last write to its file, so no later
 * entry of the log can follow it. Second, if a corrupt entry is the last one, its true length can
 * be derived from the end of the written bytes. Its checksum is then valid for that length, which
 * is not so for a torn write.
 *
 * <p>A record whose payload contains part of a Ratis log file can make a torn write appear to be
 * followed by entries. That is reported as damage, which keeps the replica from starting but loses
 * no records.
 */
final class TornTail {
  /**
   * The most bytes to checksum before the search gives up, which is about a second of work. Only
   * data that was crafted to look like the start of many long entries reaches this limit.
   */
  static final long CHECKED_BYTES_MAX = 1L << 30;

  private static final int TERM_TAG = tag(LogEntryProto.TERM_FIELD_NUMBER);
  private static final int INDEX_TAG = tag(LogEntryProto.INDEX_FIELD_NUMBER);

  private final byte[] bytes;
  private final int written;

  /** The number of bytes that the search has checksummed so far. */
  private long checkedBytes;

  /**
   * Creates a check for one file.
   *
   * @param bytes the file's content
   * @param written the position after the last non-zero byte
   */
  TornTail(byte[] bytes, int written) {
    this.bytes = bytes;
    this.written = written;
  }

  /**
   * Looks for evidence that an apparently incomplete entry is not a torn write.
   *
   * @param start the position of the incomplete entry
   * @param before the term and index of the preceding entry
   * @return a description of the evidence, or empty if there is none
   */
  Optional<String> objection(int start, TermIndex before) {
    if (isWholeButForItsLength(start)) {
      return Optional.of("only its length field is damaged");
    }
    for (int at = start + 1; at < written; at++) {
      Optional<EntryFrame> frame = EntryFrame.at(bytes, at, written);
      Optional<LogEntryProto> later = frame.flatMap(begun -> later(begun, before));
      if (later.isPresent()) {
        return Optional.of("entry " + later.get().getIndex() + " follows at byte " + at);
      }
      if (checkedBytes > CHECKED_BYTES_MAX) {
        return Optional.of("too many possible entries follow it to check them all");
      }
    }
    return Optional.empty();
  }

  private boolean isWholeButForItsLength(int start) {
    // The checksum may end with zero bytes, so the entry may end a few bytes after the last
    // non-zero byte.
    int endMax = Math.min(bytes.length, written + EntryFrame.CHECKSUM_BYTES - 1);
    for (int end = written; end <= endMax; end++) {
      for (int size = 1; size <= EntryFrame.LENGTH_BYTES_MAX; size++) {
        int body = start + size;
        int length = end - EntryFrame.CHECKSUM_BYTES - body;
        if (length > 0
            && CodedOutputStream.computeUInt32SizeNoTag(length) == size
            && checksum(length, body) == ByteBuffer.wrap(bytes).getInt(body + length)) {
          return true;
        }
      }
    }
    return false;
  }

  /** The checksum that the entry at {@code body} would have with the given length. */
  private int checksum(int length, int body) {
    byte[] varint = new byte[EntryFrame.LENGTH_BYTES_MAX];
    CodedOutputStream out = CodedOutputStream.newInstance(varint);
    try {
      out.writeUInt32NoTag(length);
    } catch (IOException e) {
      throw new IllegalStateException("a length field is too long: " + length, e);
    }
    CRC32C checksum = new CRC32C();
    checksum.update(varint, 0, out.getTotalBytesWritten());
    checksum.update(bytes, body, length);
    return (int) checksum.getValue();
  }

  /** The entry in a frame, if it is intact and could come after {@code before} in the log. */
  private Optional<LogEntryProto> later(EntryFrame frame, TermIndex before) {
    // This runs for every byte position, so the cheapest checks come first.
    if (frame.end() > bytes.length || !claimsToBeLater(frame, before)) {
      return Optional.empty();
    }
    checkedBytes += frame.length();
    if (!frame.isWhole(bytes)) {
      return Optional.empty();
    }
    try {
      return Optional.of(LogEntryProto.parser().parseFrom(bytes, frame.body(), frame.length()));
    } catch (InvalidProtocolBufferException e) {
      return Optional.empty();
    }
  }

  /**
   * Whether the entry starts with a term and index that could follow {@code before}. Protobuf omits
   * a field whose value is 0.
   */
  private boolean claimsToBeLater(EntryFrame frame, TermIndex before) {
    if (bytes[frame.body()] != TERM_TAG && bytes[frame.body()] != INDEX_TAG) {
      return false;
    }
    CodedInputStream in = CodedInputStream.newInstance(bytes, frame.body(), frame.length());
    try {
      int tag = in.readTag();
      long term = 0;
      if (tag == TERM_TAG) {
        term = in.readUInt64();
        tag = in.readTag();
      }
      return tag == INDEX_TAG && in.readUInt64() > before.getIndex() && term >= before.getTerm();
    } catch (IOException e) {
      return false;
    }
  }

  private static int tag(int field) {
    return (field << 3) | WireFormat.WIRETYPE_VARINT;
  }
}
