package io.rvi.bench.doctor;

import io.rvi.bench.doctor.PreflightChecks.Grade;
import io.rvi.bench.doctor.PreflightChecks.Result;
import io.rvi.bench.run.PlannedRun;
import io.rvi.spi.StartException;
import io.rvi.spi.server.Installation;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the external programs for a run's backends are installed, and downloads missing ones
 * if possible.
 */
final class ProgramCheck {
  private static final String NAME = "programs";

  private ProgramCheck() {}

  /** Returns the result of the check, or empty if the run needs no external program. */
  static Optional<Result> result(PlannedRun run) {
    try {
      List<String> products =
          run.inputs().install().values().stream().map(Installation::product).toList();
      return products.isEmpty()
          ? Optional.empty()
          : Optional.of(new Result(NAME, Grade.FINE, String.join(", ", products)));
    } catch (StartException e) {
      return Optional.of(new Result(NAME, Grade.UNFIT, String.valueOf(e.getMessage())));
    }
  }
}
