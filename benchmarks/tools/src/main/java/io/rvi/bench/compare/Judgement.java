package io.rvi.bench.compare;

import io.rvi.bench.stats.Comparison;

/** The verdict on the ratio of two figures, or the reason why there is none. */
public sealed interface Judgement {
  /**
   * A ratio with an interval.
   *
   * @param isRate whether a higher value is the faster one
   */
  record Found(Comparison comparison, boolean isRate) implements Judgement {
    /** Returns the verdict on the second figure. */
    public Comparison.Verdict verdict() {
      return switch (comparison.verdict()) {
        case FASTER -> isRate ? Comparison.Verdict.SLOWER : Comparison.Verdict.FASTER;
        case SLOWER -> isRate ? Comparison.Verdict.FASTER : Comparison.Verdict.SLOWER;
        case EQUIVALENT, INCONCLUSIVE -> comparison.verdict();
      };
    }
  }

  /** Why a ratio has no interval. */
  enum Missing implements Judgement {
    /** A figure is missing, zero or a lower bound, or the units do not match. */
    NO_RATIO,
    /** The figures are not the same latency or throughput of a backend. */
    OTHER_KIND,
    /** A side has too few forks or repetitions. */
    FEW_FORKS,
    /** A figure is pooled over its forks or repetitions, or one of them missed its rate. */
    NO_FORK_VALUES
  }
}
