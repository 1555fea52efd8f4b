/**
 * Judges and reports the results of the JMH benchmarks, and registers them as an experiment. Start
 * with {@code JmhExperiment}. The benchmarks themselves are in {@code io.rvi.bench.jmh}.
 */
@NullMarked
package io.rvi.bench.experiment.jmh;

import org.jspecify.annotations.NullMarked;
