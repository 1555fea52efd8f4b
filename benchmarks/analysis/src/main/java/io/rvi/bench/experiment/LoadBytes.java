package io.rvi.bench.experiment;

import org.jspecify.annotations.Nullable;

/**
 * What a log made of the payload that it took in one load. Plain data.
 *
 * @param payloadBytes payload of the records that the load appended, above 0
 * @param storedBytes by how much the files of all replicas grew meanwhile
 * @param sentBytes what passed between nodes meanwhile, without the headers of TCP and below; null
 *     where nothing counts it: links count, when they are delayed
 */
public record LoadBytes(long payloadBytes, long storedBytes, @Nullable Long sentBytes) {
  /** Bytes on all disks for each byte of payload. */
  public double stored() {
    return (double) storedBytes / payloadBytes;
  }

  /** Bytes between nodes for each byte of payload; null where nothing counted them. */
  public @Nullable Double sent() {
    return sentBytes == null ? null : (double) sentBytes / payloadBytes;
  }
}
