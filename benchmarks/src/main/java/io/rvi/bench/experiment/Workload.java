package io.rvi.bench.experiment;

import io.rvi.bench.load.Arrivals;

/**
 * What an open loop asks of a log, and in which rhythm.
 *
 * @param kind the operations
 * @param rhythm when they start
 */
public record Workload(Kind kind, Rhythm rhythm) {
  /** Evenly spaced appends. */
  public static final Workload APPENDS = new Workload(Kind.APPEND, Rhythm.CONSTANT);

  /** Operations that start at once in {@link Rhythm#BURSTS}. */
  private static final int BURST = 10;

  /** Operations. */
  public enum Kind {
    /** An append, until it is acknowledged. */
    APPEND,
    /** An append, until a consumer that follows the log has read the record. */
    VISIBLE,
    /** A read of one committed record, anywhere in the log. */
    READ
  }

  /** When operations start. */
  public enum Rhythm {
    /** Evenly spaced. */
    CONSTANT,
    /** As independent users do, by exponential gaps. */
    POISSON,
    /** Ten at once, evenly spaced. */
    BURSTS
  }

  /** What an even load of appends is not, such as {@code , bursts of 10}; else nothing. */
  public String inWords() {
    return switch (rhythm) {
      case CONSTANT -> "";
      case POISSON -> ", at random (Poisson),";
      case BURSTS -> ", in bursts of " + BURST + ",";
    };
  }

  /** Its arrivals. */
  public Arrivals arrivals(double ratePerSecond, long seed) {
    return switch (rhythm) {
      case CONSTANT -> new Arrivals.Constant(ratePerSecond);
      case POISSON -> new Arrivals.Poisson(ratePerSecond, seed);
      case BURSTS -> new Arrivals.Bursts(ratePerSecond, BURST);
    };
  }
}
