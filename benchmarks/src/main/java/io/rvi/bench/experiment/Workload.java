package io.rvi.bench.experiment;

/**
 * What an open loop asks of a log, and in which rhythm.
 *
 * @param kind the operations
 * @param rhythm when they start
 */
public record Workload(Kind kind, Rhythm rhythm) {
  /** Evenly spaced appends. */
  public static final Workload APPENDS = new Workload(Kind.APPEND, Rhythm.CONSTANT);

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
}
