package io.rvi.bench.internal.analysis;

import io.rvi.bench.experiment.Claims.Claim;
import io.rvi.bench.experiment.Claims.Status;
import java.util.Collection;
import java.util.List;

/** Builds and combines verdicts on claims. */
public final class Verdicts {

  private Verdicts() {}

  /** A claim on which the run has no data. */
  public static Claim notRun(String id, String claim, String why) {
    return new Claim(id, claim, Status.NOT_RUN, "", why, 0, List.of());
  }

  /** What parts that all have to hold make of a whole. */
  public static Status ofAll(Collection<Status> parts) {
    if (parts.contains(Status.REFUTED)) {
      return Status.REFUTED;
    }
    return !parts.isEmpty() && parts.stream().allMatch(part -> part == Status.CONFIRMED)
        ? Status.CONFIRMED
        : Status.INCONCLUSIVE;
  }
}
