package io.rvi.bench.internal.tools.predict;

/**
 * A modelled append latency.
 *
 * @param atLeast whether appends would queue for room in a window, which the model leaves out; both
 *     percentiles are then lower bounds, and can be several times too low
 */
public record Estimate(double p50Ms, double p99Ms, boolean atLeast) {}
