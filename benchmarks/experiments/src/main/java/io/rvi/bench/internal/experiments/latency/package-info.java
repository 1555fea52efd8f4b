/**
 * Measures latency and throughput with all replicas up, and compares them with the bare-socket
 * baseline. Start with {@code LatencyExperiment}, which plans the trials, and then read {@code
 * LatencyRun}.
 */
@NullMarked
package io.rvi.bench.internal.experiments.latency;

import org.jspecify.annotations.NullMarked;
