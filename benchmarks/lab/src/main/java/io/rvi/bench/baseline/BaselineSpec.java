package io.rvi.bench.baseline;

import io.rvi.api.Flush;
import java.util.Locale;

/**
 * The configuration of a baseline to measure.
 *
 * @param replicas the number of nodes including the leader, at least 1
 * @param acks the number of followers that the leader waits for, from 0 to {@code replicas - 1}
 * @param flush the fsync policy; with either kind of fsync, records that arrive during one share
 *     the next, as they can in a backend's request
 * @param recordBytes the record size, from 8 B to 16 MiB
 */
public record BaselineSpec(int replicas, int acks, Flush flush, int recordBytes) {
  private static final int RECORD_BYTES_MAX = 16 << 20;

  public BaselineSpec {
    if (replicas < 1 || acks < 0 || acks >= replicas) {
      throw new IllegalArgumentException(
          "a baseline of " + replicas + " nodes cannot wait for " + acks + " followers");
    }
    if (recordBytes < Long.BYTES || recordBytes > RECORD_BYTES_MAX) {
      throw new IllegalArgumentException(
          "a baseline's record must be 8 B to 16 MiB, not " + recordBytes);
    }
  }

  /** Whether nodes fsync. */
  boolean syncs() {
    return flush != Flush.NONE;
  }

  /** Returns the name used in plans and results, such as {@code floor-n3-a2-none-1024}. */
  public String name() {
    return String.format(
        Locale.ROOT,
        "floor-n%d-a%d-%s-%d",
        replicas,
        acks,
        flush.name().toLowerCase(Locale.ROOT),
        recordBytes);
  }
}
