/**
 * Tests and manual benchmarks of multi-process clusters: resource use, memory bounds, catch-up
 * speed, and relative latency and throughput. Start with {@code IdleClusterTest}.
 */
@NullMarked
package io.rvi.bench.footprint;

import org.jspecify.annotations.NullMarked;
