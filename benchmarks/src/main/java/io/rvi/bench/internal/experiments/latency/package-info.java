/** Latency and throughput with all replicas up, compared with the bare-socket baseline. */
@NullMarked
package io.rvi.bench.internal.experiments.latency;

import org.jspecify.annotations.NullMarked;
