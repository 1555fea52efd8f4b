package io.rvi.bench.figure;

/** The kinds of problem, most severe first. */
public enum Severity {
  /** A safety guarantee was violated. */
  UNSAFE,
  /** A measurement failed, so the figures must not be used. */
  INVALID,
  /** A measurement contradicts theory; the bundle stays valid. */
  CONTRADICTED,
  /** The figures need a caveat. */
  DEGRADED
}
