package io.rvi.bench.cli.internal;

import io.rvi.bench.analysis.internal.judgements.RunVerdict;
import io.rvi.bench.analysis.internal.stored.meaning.Severity;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** What the process's exit code says. */
public final class ExitCode {
  public static final int FINE = 0;

  /** A fault of this program. */
  public static final int INTERNAL = 1;

  /** Arguments that cannot be used. */
  public static final int USAGE = 2;

  /** A configuration that cannot be used. */
  public static final int CONFIGURATION = 3;

  /** A run in which a promise of safety was broken: an acked record was lost. */
  public static final int SAFETY = 4;

  /** A measured value outside of what theory allows. */
  public static final int OUTSIDE_BAND = 5;

  /** A machine, directory or service that does not allow a run. */
  public static final int MACHINE = 6;

  /** A run whose figures must not be used. */
  public static final int RUN_INVALID = 7;

  /** A bundle that is not as it was written. */
  public static final int VERIFICATION = 8;

  /** Ended by the user; 128 and the number of SIGINT. */
  public static final int INTERRUPTED = 130;

  /** From the least to the gravest of what a run can end with. */
  private static final List<Integer> OF_RUNS = List.of(FINE, OUTSIDE_BAND, RUN_INVALID, SAFETY);

  private ExitCode() {}

  /** The code for a run's gravest problem. */
  public static int of(RunVerdict verdict) {
    return switch (verdict.failure().orElse(Severity.DEGRADED)) {
      case UNSAFE -> SAFETY;
      case INVALID -> RUN_INVALID;
      case CONTRADICTED -> OUTSIDE_BAND;
      case DEGRADED -> FINE;
    };
  }

  /**
   * The gravest of several runs' codes: a broken promise is not hidden by a run that failed.
   *
   * @param codes at least one
   */
  public static int gravest(List<Integer> codes) {
    return Collections.max(codes, Comparator.comparingInt(ExitCode::gravity));
  }

  /** What no run ends with by itself is graver than all that it does. */
  private static int gravity(int code) {
    int known = OF_RUNS.indexOf(code);
    return known < 0 ? OF_RUNS.size() : known;
  }
}
