package io.rvi.bench.history;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.SplittableRandom;

/**
 * Generates seeded, fixed-size records that are incompressible, both individually and in batches.
 * This class is thread-safe.
 *
 * <p>A record consists of a stamp, which is a number that the caller chooses, followed by a shared
 * random block, in which every word is XORed with a key derived from the stamp. An audit can
 * therefore regenerate any record, and no batch contains repeated data, however large it is. A
 * precomputed pool of records would have to be larger than the largest batch, and would evict the
 * nodes' data from the shared CPU caches.
 */
public final class Payloads {
  /** Uses the native byte order of x86 and ARM, so that the JIT can vectorize the loop. */
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final long seed;
  private final byte[] block;

  /** A log copies the payload before its append call returns, so each thread reuses one array. */
  @SuppressWarnings("ThreadLocalUsage") // Each instance has its own record size.
  private final ThreadLocal<byte[]> buffer;

  /** Creates a generator for records of {@code recordBytes} bytes. */
  public Payloads(int recordBytes, long seed) {
    this.seed = seed;
    this.block = new byte[recordBytes];
    new SplittableRandom(seed).nextBytes(block);
    this.buffer = ThreadLocal.withInitial(block::clone);
  }

  /**
   * Returns the record for a stamp. The record starts with the stamp in big-endian order, or with
   * only the stamp's low bytes if the record is shorter than the stamp. The array is valid until
   * the calling thread's next call.
   */
  public byte[] stamped(long stamp) {
    byte[] record = buffer.get();
    long key = new SplittableRandom(seed + stamp).nextLong();
    int wordsEnd = record.length - record.length % Long.BYTES;
    for (int i = Long.BYTES; i < wordsEnd; i += Long.BYTES) {
      WORDS.set(record, i, (long) WORDS.get(block, i) ^ key);
    }
    for (int i = wordsEnd; i < record.length; i++) {
      record[i] = (byte) (block[i] ^ (key >>> (Byte.SIZE * (i - wordsEnd))));
    }
    long rest = stamp;
    for (int i = Math.min(Long.BYTES, record.length) - 1; i >= 0; i--) {
      record[i] = (byte) rest;
      rest >>>= Byte.SIZE;
    }
    return record;
  }
}
