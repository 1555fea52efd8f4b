package io.rvi.bench.finding;

import org.jspecify.annotations.Nullable;

/**
 * The bytes that a log stored and sent during one load.
 *
 * @param payloadBytes payload of the records that the load appended, above 0
 * @param storedBytes the growth of all replicas' files
 * @param sentBytes the TCP payload between nodes; null unless links were delayed, because only the
 *     proxies that delay links count bytes
 */
public record LoadBytes(long payloadBytes, long storedBytes, @Nullable Long sentBytes) {
  /** Bytes on all disks for each byte of payload. */
  public double stored() {
    return (double) storedBytes / payloadBytes;
  }

  /** Bytes sent between nodes per byte of payload; null if they were not counted. */
  public @Nullable Double sent() {
    return sentBytes == null ? null : (double) sentBytes / payloadBytes;
  }
}
