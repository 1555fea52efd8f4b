/**
 * The warm-up that precedes every latency, rate and throughput measurement, in experiments and in
 * JMH alike. It applies load until JIT compilation has died down and latency has stopped falling,
 * or until a limit, and records the curve.
 */
@NullMarked
package io.rvi.bench.load.warmup;

import org.jspecify.annotations.NullMarked;
