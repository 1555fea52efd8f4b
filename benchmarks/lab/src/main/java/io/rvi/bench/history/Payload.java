package io.rvi.bench.history;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;

/**
 * The header of a self-describing record, which identifies the append that wrote it. A record
 * consists of a magic number, the producer id, the sequence number, a checksum and incompressible
 * padding. The checksum covers all other bytes.
 *
 * @param producer the producer's id, 0 or more
 * @param sequence the position in the producer's call order for this log, from 0
 * @param hash the checksum of the record
 */
public record Payload(int producer, long sequence, int hash) {
  /** The minimum size of a record, which is the size of the header. */
  public static final int BYTES_MIN = 20;

  private static final int MARK = 0x52_56_49_31;
  private static final int HASH_AT = 16;
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /**
   * Generates a record. The producer id and the sequence number must not be negative.
   *
   * @param bytes the size of the record, at least {@link #BYTES_MIN}
   */
  public static byte[] encode(int producer, long sequence, int bytes) {
    if (bytes < BYTES_MIN) {
      throw new IllegalArgumentException(
          "a record of " + bytes + " bytes can't describe itself; use " + BYTES_MIN + " or more");
    }
    byte[] payload = new byte[bytes];
    // This yields the same bytes as nextBytes alone, but faster, because nextBytes stores them one
    // at a time. Speed matters because a history file omits most hashes, so its reader regenerates
    // the records to recompute them.
    SplittableRandom random = new SplittableRandom(sequence * 31 + producer);
    byte[] rest = new byte[bytes % Long.BYTES];
    for (int i = 0; i < bytes - rest.length; i += Long.BYTES) {
      WORDS.set(payload, i, random.nextLong());
    }
    random.nextBytes(rest);
    System.arraycopy(rest, 0, payload, bytes - rest.length, rest.length);
    ByteBuffer header = ByteBuffer.wrap(payload);
    header.putInt(MARK).putInt(producer).putLong(sequence);
    header.putInt(HASH_AT, checksum(payload));
    return payload;
  }

  /**
   * Parses a record's header. Returns empty if the record was not produced by {@link #encode} or is
   * corrupt.
   */
  public static Optional<Payload> decode(byte[] payload) {
    if (payload.length < BYTES_MIN) {
      return Optional.empty();
    }
    ByteBuffer header = ByteBuffer.wrap(payload);
    int mark = header.getInt();
    Payload told = new Payload(header.getInt(), header.getLong(), header.getInt());
    return mark == MARK && told.hash() == checksum(payload) ? Optional.of(told) : Optional.empty();
  }

  /** Returns the hash stored in a record from {@link #encode}, without verifying it. */
  static int storedHash(byte[] payload) {
    return ByteBuffer.wrap(payload).getInt(HASH_AT);
  }

  /** Computes the hash of the record that {@link #encode} generates for these arguments. */
  static int hash(int producer, long sequence, int bytes) {
    return storedHash(encode(producer, sequence, bytes));
  }

  private static int checksum(byte[] payload) {
    CRC32C crc = new CRC32C();
    crc.update(payload, 0, HASH_AT);
    crc.update(payload, HASH_AT + Integer.BYTES, payload.length - HASH_AT - Integer.BYTES);
    return (int) crc.getValue();
  }
}
