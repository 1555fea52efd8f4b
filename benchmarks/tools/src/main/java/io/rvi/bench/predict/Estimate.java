package io.rvi.bench.predict;

/**
 * A modelled append latency.
 *
 * @param atLeast whether appends would wait because a limit on requests in flight is reached. The
 *     model omits that wait, so both percentiles are then lower bounds, and can be several times
 *     too low.
 */
public record Estimate(double p50Ms, double p99Ms, boolean atLeast) {}
