package io.rvi.bench.check.internal;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.SplittableRandom;

/**
 * Seeded records of one size that do not compress, alone or together. Thread-safe.
 *
 * <p>A record is its stamp, then one random block with every word XORed by a key of that stamp. So
 * an audit can make it again, and no batch of any size holds the same bytes twice. A stored pool
 * would have to outgrow the largest batch, and would evict the CPU caches that the nodes share.
 */
public final class Payloads {
  /** In the machine's order on x86 and ARM, which lets the compiler vectorize the loop. */
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final long seed;
  private final byte[] block;

  /** A log copies a payload before it returns, so a record needs no array of its own. */
  @SuppressWarnings("ThreadLocalUsage") // Each instance has its own record size.
  private final ThreadLocal<byte[]> buffer;

  /** Records of {@code recordBytes} bytes each. */
  public Payloads(int recordBytes, long seed) {
    this.seed = seed;
    this.block = new byte[recordBytes];
    new SplittableRandom(seed).nextBytes(block);
    this.buffer = ThreadLocal.withInitial(block::clone);
  }

  /**
   * The record that starts with this stamp, big-endian; a shorter record holds its low bytes. The
   * array is valid until the calling thread's next call.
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
