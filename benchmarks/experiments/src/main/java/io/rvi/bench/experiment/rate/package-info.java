/**
 * Measures latency as a function of the offered rate, and finds the highest rate that a cluster
 * sustains. Start with {@code RateExperiment}, which plans the trials, and then read {@code
 * RateRun}.
 *
 * <p>One cluster receives the rates in ascending order, and its backlog drains before each new
 * rate. A rate is sustained if the cluster keeps up with it and the p99 stays within a bound. The
 * sweep stops climbing at the first rate that the cluster cannot keep up with. It then bisects the
 * gap between the highest sustained rate and the next higher rate tried, {@code rateSteps} times.
 *
 * <p>A sweep is meant to fill the CPUs, so sustained rates never get the warning marks {@code CPU
 * STARVED} and {@code SENDER BUSY}. If a replica drops out at a rate that was not sustained, the
 * bundle's validity is not affected.
 *
 * <p>{@code isr} and {@code raft} reuse the warm JVMs of the {@code latency} experiment for the
 * sweep. They do so only if {@code latency} measures burst throughput, uses the default workload
 * and has no {@code roundTrip}.
 */
@NullMarked
package io.rvi.bench.experiment.rate;

import org.jspecify.annotations.NullMarked;
