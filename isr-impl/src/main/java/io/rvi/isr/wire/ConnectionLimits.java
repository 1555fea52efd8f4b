package io.rvi.isr.wire;

/** The bounds of one connection, with their reasons. */
final class ConnectionLimits {
  /**
   * Unanswered requests after which a connection is not read any more until half are answered: more
   * than any client of this project pipelines to all its partitions, so only a flood is slowed.
   */
  static final int OWED_MAX = 8_192;

  /**
   * Bytes that wait to be written to a peer that does not read. Records are refused long before,
   * see {@link Connection#hasRoom}; this is for a flood of small answers.
   */
  static final long OUTBOUND_BYTES_MAX = 128L << 20;

  /**
   * Bytes of records that may wait for one peer. It is well below {@link #OUTBOUND_BYTES_MAX}, so
   * that a follower that is behind on many partitions is refused some fetches and not disconnected.
   */
  static final long RECORD_BYTES_MAX = OUTBOUND_BYTES_MAX / 4;

  /**
   * How often a receiver reports that a frame is still arriving: a quarter of the shortest failure
   * detection, since the receiver does not know the sender's.
   */
  static final long PROGRESS_NANOS = 25_000_000L;

  /**
   * How long a peer may take to say Hello or Welcome, to send more of a frame that it began, and to
   * read some of what waits for it.
   */
  static final long STALL_NANOS_MAX = 10_000_000_000L;

  /**
   * How many of these times a client's frame may take, whatever comes of it meanwhile: what it
   * holds is missing to others. A node's frame has no limit, so that any record crosses any link.
   */
  static final int FRAME_STALLS_MAX = 6;

  private ConnectionLimits() {}
}
