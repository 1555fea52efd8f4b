package io.rvi.bench.lab.link;

/** A direction of a link, from the dialer's point of view. */
public enum Direction {
  /** From the dialer to the target: requests. */
  FORWARD,
  /** From the target to the dialer: responses. */
  BACKWARD
}
