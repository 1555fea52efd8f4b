/**
 * The warm-up that precedes every latency, rate and throughput measurement, both in experiments and
 * in JMH. The warm-up applies load until JIT compilation has subsided and latency has stopped
 * falling, or until it reaches a time limit. It records compilation activity and latency over time.
 * Start with {@code WarmUp}.
 */
@NullMarked
package io.rvi.bench.load.warmup;

import org.jspecify.annotations.NullMarked;
