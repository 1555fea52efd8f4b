/** Registers the JMH benchmarks as an experiment. */
@NullMarked
package io.rvi.bench.internal.experiments.jmh;

import org.jspecify.annotations.NullMarked;
