/**
 * Generates load and records the outcome of every operation.
 *
 * <p>All figures for latency under load come from {@link io.rvi.bench.load.OpenLoop}. The open loop
 * starts operations on a schedule, regardless of how the system under test behaves, and times each
 * operation from its intended start. {@link io.rvi.bench.load.ClosedLoop} is used only for
 * single-operation latency and maximum throughput.
 *
 * <p>The open loop records one entry per operation in an {@link io.rvi.bench.load.OperationLog}.
 * Percentiles, interval logs and outages are all computed from that log, so they describe the same
 * operations. Start reading at {@code OpenLoop}.
 *
 * <p>{@code WarmUp} precedes every measurement of a time or a rate. It applies load until JIT
 * compilation has subsided and latency has stopped falling, or until it reaches a time limit.
 * {@code IntervalLoop} is the open loop for loads that are too long or too fast to keep a time for
 * each operation.
 */
@NullMarked
package io.rvi.bench.load;

import org.jspecify.annotations.NullMarked;
