package io.rvi.isr.wire;

/** The per-connection limits and the reasons for their values. */
final class ConnectionLimits {
  /**
   * The number of unanswered requests at which a node stops reading from a connection, until half
   * of them are answered. It exceeds what any of this project's clients pipelines across all its
   * partitions, so only a flood is throttled.
   */
  static final int UNANSWERED_MAX = 8_192;

  /**
   * The most bytes that may be queued for a peer that is not reading. {@link Connection#hasRoom}
   * refuses records at a much lower limit, so this limit only guards against a flood of small
   * replies.
   */
  static final long OUTBOUND_BYTES_MAX = 128L << 20;

  /**
   * The most bytes of records that may be queued for one peer. It is well below {@link
   * #OUTBOUND_BYTES_MAX}, so that a follower that lags on many partitions has some fetches refused
   * instead of being disconnected.
   */
  static final long RECORD_BYTES_MAX = OUTBOUND_BYTES_MAX / 4;

  /**
   * How often a receiver reports that a frame is still arriving. It is a quarter of the lowest
   * allowed failure detection time, because the receiver does not know the sender's setting.
   */
  static final long PROGRESS_NANOS = 25_000_000L;

  /**
   * How long a peer may take to send Hello or Welcome, to send more of an incomplete frame, or to
   * read any of the data queued for it.
   */
  static final long STALL_NANOS_MAX = 10_000_000_000L;

  /**
   * How many periods of {@link #STALL_NANOS_MAX} a client's frame may take even while it makes
   * progress, because it ties up shared memory. Frames from nodes have no such limit, so that any
   * record can be replicated over any link.
   */
  static final int FRAME_STALLS_MAX = 6;

  private ConnectionLimits() {}
}
