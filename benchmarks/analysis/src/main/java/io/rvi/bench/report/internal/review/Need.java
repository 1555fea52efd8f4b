package io.rvi.bench.report.internal.review;

import java.util.Locale;

/**
 * Something that a reader can require. Its value is a number, and 0 means that it is not required.
 */
public enum Need {
  /** 1 to survive the loss of one of three zones. */
  ZONE,
  /** The replica crashes after which writes must continue. */
  CRASHES,
  /** The disk losses that every acknowledged record must survive. */
  DISKS,
  /** {@link #ONE_NODE} or {@link #ALL_NODES}. */
  POWER,
  /** The longest stall, in milliseconds. */
  STALL,
  /** The highest p99 of append latency, in milliseconds. */
  P99;

  /** The value of {@link #POWER} for a power loss on one node. */
  public static final double ONE_NODE = 1;

  /** The value of {@link #POWER} for a power loss on all nodes at once. */
  public static final double ALL_NODES = 2;

  /** Its key in a page's address. */
  String key() {
    return name().toLowerCase(Locale.ROOT);
  }
}
