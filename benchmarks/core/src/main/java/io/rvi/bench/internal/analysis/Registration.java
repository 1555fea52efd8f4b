package io.rvi.bench.internal.analysis;

/**
 * An experiment's single entry in {@code META-INF/services}. Every {@code Experiment} is a
 * registration, and so is a tool that is not an experiment but stores its own bundles.
 */
public interface Registration {
  /** Returns the analysis that interprets the stored data. */
  ExperimentAnalysis analysis();
}
