package io.rvi.raft.storage;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * The state of a partition just before the first entry that its log retains. It holds no records.
 *
 * <p>It describes the <i>start</i> of the log, not its end. A replica that installs it therefore
 * copies every record that its leader still has, and a restart replays the retained entries.
 *
 * <p>The format is big-endian: the version (1 byte), the fields in the order below, and a CRC-32C
 * of all that. Each list and the configuration's protobuf are preceded by their size (4 bytes).
 * Version 1 lacks {@code forgottenEnd} and each producer's {@code endOffset}, which are then 0.
 *
 * @param last the last deleted entry, which is committed
 * @param startOffset the offset of the first record after that entry
 * @param configuration the newest deleted entry that names the voters
 * @param termStarts the first entry of each term, for the most recent terms in the deleted part of
 *     the log, in ascending order. A replica uses them to tell whether its committed entries are
 *     part of a leader's history.
 * @param producers the producer table, which is used to deduplicate retried batches; the least
 *     recently active producer comes first
 * @param forgottenEnd the highest {@code endOffset} of any producer that the table has evicted
 */
public record Snapshot(
    TermIndex last,
    long startOffset,
    LogEntryProto configuration,
    List<TermIndex> termStarts,
    List<Producer> producers,
    long forgottenEnd) {
  private static final byte VERSION = 2;

  /**
   * A row of the producer table.
   *
   * @param next the next expected sequence number
   * @param endOffset the offset after the last stored batch that had a minimum offset, or 0
   * @param unsettled the batches that the producer may still retry, oldest first
   */
  public record Producer(UUID id, long next, long endOffset, List<Batch> unsettled) {}

  /** A stored batch. {@code endSequence} is exclusive. */
  public record Batch(long firstSequence, long endSequence, long baseOffset) {}

  /** The index of the last deleted entry. */
  public long index() {
    return last.getIndex();
  }

  /**
   * Returns the term and index of a deleted entry, or null if the entry is not deleted or is older
   * than the recorded terms.
   */
  public @Nullable TermIndex entryAt(long index) {
    for (int i = termStarts.size() - 1; i >= 0 && index <= index(); i--) {
      if (termStarts.get(i).getIndex() <= index) {
        return TermIndex.valueOf(termStarts.get(i).getTerm(), index);
      }
    }
    return null;
  }

  /** Serializes the snapshot. The same bytes are written to its file and sent to followers. */
  public byte[] encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(VERSION);
      write(out, last.getTerm(), last.getIndex(), startOffset);
      out.writeInt(configuration.getSerializedSize());
      configuration.writeTo(out);
      out.writeInt(termStarts.size());
      for (TermIndex start : termStarts) {
        write(out, start.getTerm(), start.getIndex());
      }
      out.writeInt(producers.size());
      for (Producer producer : producers) {
        UUID id = producer.id();
        write(out, id.getMostSignificantBits(), id.getLeastSignificantBits());
        write(out, producer.next(), producer.endOffset());
        out.writeInt(producer.unsettled().size());
        for (Batch batch : producer.unsettled()) {
          write(out, batch.firstSequence(), batch.endSequence(), batch.baseOffset());
        }
      }
      out.writeLong(forgottenEnd);
      out.writeInt(checksum(bytes.toByteArray(), bytes.size()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /**
   * Parses the output of {@link #encode}, in this or an earlier version.
   *
   * @throws IOException if the bytes are anything else
   */
  public static Snapshot parse(byte[] bytes) throws IOException {
    int end = bytes.length - Integer.BYTES;
    if (end < 1 || ByteBuffer.wrap(bytes).getInt(end) != checksum(bytes, end)) {
      throw new IOException("its checksum is wrong");
    }
    ByteBuffer in = ByteBuffer.wrap(bytes, 0, end);
    byte version = in.get();
    if (version < 1 || version > VERSION) {
      throw new IOException("it has version " + version + ", which needs a later release");
    }
    try {
      TermIndex last = entry(in);
      long startOffset = in.getLong();
      byte[] configuration = new byte[size(in)];
      in.get(configuration);
      return new Snapshot(
          last,
          startOffset,
          LogEntryProto.parseFrom(configuration),
          list(in, () -> entry(in)),
          list(in, () -> producer(in, version)),
          version == 1 ? 0 : in.getLong());
    } catch (BufferUnderflowException e) {
      throw new IOException("it is incomplete", e);
    }
  }

  private static void write(DataOutputStream out, long... values) throws IOException {
    for (long value : values) {
      out.writeLong(value);
    }
  }

  private static TermIndex entry(ByteBuffer in) {
    return TermIndex.valueOf(in.getLong(), in.getLong());
  }

  private static Producer producer(ByteBuffer in, byte version) {
    return new Producer(
        new UUID(in.getLong(), in.getLong()),
        in.getLong(),
        version == 1 ? 0 : in.getLong(),
        list(in, () -> new Batch(in.getLong(), in.getLong(), in.getLong())));
  }

  private static <T> List<T> list(ByteBuffer in, Supplier<T> element) {
    List<T> elements = new ArrayList<>();
    for (int left = size(in); left > 0; left--) {
      elements.add(element.get());
    }
    return List.copyOf(elements);
  }

  private static int size(ByteBuffer in) {
    int size = in.getInt();
    if (size < 0 || size > in.remaining()) {
      throw new BufferUnderflowException();
    }
    return size;
  }

  private static int checksum(byte[] bytes, int length) {
    CRC32C checksum = new CRC32C();
    checksum.update(bytes, 0, length);
    return (int) checksum.getValue();
  }
}
