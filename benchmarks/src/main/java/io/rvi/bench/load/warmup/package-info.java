/**
 * The warm-up that precedes every latency, rate and throughput measurement, both in experiments and
 * in JMH. It applies load until JIT compilation has subsided and latency has stopped falling, or
 * until a time limit, and records how both changed over time.
 */
@NullMarked
package io.rvi.bench.load.warmup;

import org.jspecify.annotations.NullMarked;
