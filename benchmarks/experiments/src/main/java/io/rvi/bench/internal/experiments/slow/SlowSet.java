package io.rvi.bench.internal.experiments.slow;

/**
 * The contents of {@link #FILE}, beside a cluster's other raw files.
 *
 * @param set clusters of one repetition with the same number were alive together
 */
public record SlowSet(int set) {
  /** Its name. */
  public static final String FILE = "slow-set.json";
}
