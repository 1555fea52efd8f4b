package io.rvi.bench.figure;

/** How far a bundle's figures can be trusted and cited. */
public enum Validity {
  /** Every cell ran as planned and every check passed. */
  VALID,
  /** The figures may be used with the stated caveats, such as unequal settings or a missed rate. */
  DEGRADED,
  /**
   * The figures must not be used, for example because a cell failed, a record was lost or an
   * injected fault had no effect.
   */
  INVALID,
  /** Every check passed, but the loads had too few repetitions for their timings to be cited. */
  PREVIEW
}
