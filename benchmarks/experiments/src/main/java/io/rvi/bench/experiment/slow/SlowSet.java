package io.rvi.bench.experiment.slow;

/**
 * The contents of {@link #FILE}, which is stored with a cluster's other raw files.
 *
 * @param set identifies a group of clusters in a repetition; clusters that ran at the same time
 *     have the same number
 */
record SlowSet(int set) {
  /** The name of the file. */
  public static final String FILE = "slow-set.json";
}
