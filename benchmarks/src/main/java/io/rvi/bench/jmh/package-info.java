/**
 * The JMH benchmarks, one class per question, and what their forks run. JMH manages forks and
 * parameters. Each fork starts a fresh cluster and counts as one statistical sample. Start with
 * {@link io.rvi.bench.jmh.AppendLatency}.
 *
 * <p>JMH's primary score comes from a closed loop. A closed loop is suitable for measuring maximum
 * throughput and the cost of a single operation, but it understates latency under load. Latency
 * under load, outages and losses are therefore recorded by this project's own harness and reported
 * as secondary results ({@link io.rvi.bench.jmh.TrialFigures}). A trial that fails or misses its
 * target rate throws, so that its results cannot be mistaken for those of a fast trial.
 */
@NullMarked
package io.rvi.bench.jmh;

import org.jspecify.annotations.NullMarked;
