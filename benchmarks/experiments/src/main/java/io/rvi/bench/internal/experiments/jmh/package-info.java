/**
 * Registers the JMH benchmarks as an experiment. The only class is {@code JmhExperiment}; the
 * benchmarks themselves are in {@code io.rvi.bench.jmh}.
 */
@NullMarked
package io.rvi.bench.internal.experiments.jmh;

import org.jspecify.annotations.NullMarked;
