package io.rvi.bench.internal.analysis;

import io.rvi.bench.experiment.Claims;
import io.rvi.bench.experiment.Claims.Claim;
import io.rvi.bench.internal.figures.RunData;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Judges a run against the fixed list of claims. The claims span several experiments, so the
 * experiments module provides the implementation.
 */
public interface ClaimJudge {
  /** Returns the verdicts on a run, sorted by claim id. */
  List<Claim> judge(RunData run);

  /** The verdicts of the registered judge. */
  static Claims of(RunData run) {
    return new Claims(
        ServiceLoader.load(ClaimJudge.class, ClaimJudge.class.getClassLoader())
            .findFirst()
            .map(judge -> judge.judge(run))
            .orElse(List.of()));
  }
}
