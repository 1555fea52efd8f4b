package io.rvi.bench.internal.experiments.slow;

/**
 * The contents of {@link #FILE}, which is stored with a cluster's other raw files.
 *
 * @param set the same number for all clusters of a repetition that were running at the same time
 */
public record SlowSet(int set) {
  /** The name of the file. */
  public static final String FILE = "slow-set.json";
}
