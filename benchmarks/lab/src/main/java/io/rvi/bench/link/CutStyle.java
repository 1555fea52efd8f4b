package io.rvi.bench.link;

/** How a link is cut. */
public enum CutStyle {
  /**
   * Simulates total packet loss. Connections stay open but receive nothing. Bytes in flight arrive
   * after the cut is healed, as they would through TCP retransmission.
   */
  SILENCE,
  /** Simulates a dead process on a live host: connections are reset and new ones are refused. */
  RESET
}
