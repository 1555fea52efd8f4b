package io.rvi.bench.internal.analysis;

/**
 * The one entry that an experiment has in {@code META-INF/services}. An {@code Experiment} is one,
 * and so is a tool that only stores bundles of its own.
 */
public interface Registration {
  /** Says what its stored data mean. */
  ExperimentAnalysis analysis();
}
