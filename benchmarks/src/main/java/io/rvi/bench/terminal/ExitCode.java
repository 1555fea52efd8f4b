package io.rvi.bench.terminal;

import io.rvi.bench.figure.Severity;
import io.rvi.bench.verify.RunVerdict;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** The exit codes of the process. */
public final class ExitCode {
  public static final int FINE = 0;

  /** A bug in rvi. */
  public static final int INTERNAL = 1;

  /** Invalid arguments. */
  public static final int USAGE = 2;

  /** An invalid configuration. */
  public static final int CONFIGURATION = 3;

  /** A safety guarantee was violated, for example by the loss of an acknowledged record. */
  public static final int SAFETY = 4;

  /** A measured value is outside the range that theory predicts. */
  public static final int OUTSIDE_BAND = 5;

  /** The machine, a directory or a service is not fit for a run. */
  public static final int MACHINE = 6;

  /** The run is invalid, so its figures must not be used. */
  public static final int RUN_INVALID = 7;

  /** A bundle failed verification. */
  public static final int VERIFICATION = 8;

  /** Interrupted by the user: 128 plus the number of SIGINT. */
  public static final int INTERRUPTED = 130;

  /** The exit codes that a finished run can have, from least to most severe. */
  private static final List<Integer> OF_RUNS = List.of(FINE, OUTSIDE_BAND, RUN_INVALID, SAFETY);

  private ExitCode() {}

  /** Returns the exit code for a run's most severe problem. */
  public static int of(RunVerdict verdict) {
    return switch (verdict.failure().orElse(Severity.DEGRADED)) {
      case UNSAFE -> SAFETY;
      case INVALID -> RUN_INVALID;
      case CONTRADICTED -> OUTSIDE_BAND;
      case DEGRADED -> FINE;
    };
  }

  /**
   * Returns the most severe exit code of several runs, so that an invalid run cannot hide a safety
   * violation.
   *
   * @param codes the exit codes; must not be empty
   */
  public static int gravest(List<Integer> codes) {
    return Collections.max(codes, Comparator.comparingInt(ExitCode::gravity));
  }

  /**
   * Ranks an exit code by severity. A code that is not in {@code OF_RUNS} ranks as the most severe.
   */
  private static int gravity(int code) {
    int known = OF_RUNS.indexOf(code);
    return known < 0 ? OF_RUNS.size() : known;
  }
}
