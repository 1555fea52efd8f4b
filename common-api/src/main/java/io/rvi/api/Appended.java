package io.rvi.api;

/**
 * The result of a committed append.
 *
 * @param offset the record's offset, 0 or more; a partition's offsets have no gaps
 * @param epoch the leader epoch (Raft: term) of the leader that acknowledged the record, 0 or more
 */
public record Appended(long offset, long epoch) {
  public Appended {
    if (offset < 0 || epoch < 0) {
      throw new IllegalArgumentException(
          "offset and epoch must be 0 or more, not " + offset + " and " + epoch);
    }
  }
}
