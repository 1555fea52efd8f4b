package io.rvi.bench.internal.analysis;

/**
 * An experiment's single entry in {@code META-INF/services}. Every {@code Experiment} is a
 * registration, and so is a tool that only stores bundles of its own.
 */
public interface Registration {
  /** Returns the analysis that interprets the stored data. */
  ExperimentAnalysis analysis();
}
