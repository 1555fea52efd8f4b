package io.rvi.bench.link;

/** A direction of a link, as seen by the dialer, which is the side that opens connections. */
public enum Direction {
  /** From the dialer to the target: requests. */
  FORWARD,
  /** From the target to the dialer: responses. */
  BACKWARD
}
