/**
 * Measures latency as a function of the round-trip time between nodes, for the backends and for the
 * baseline under both acknowledgement rules. Start with {@code DistanceExperiment}.
 *
 * <p>With a slow follower or with Kafka, latency is steady only once the client has reached its
 * limit of requests in flight ({@code inFlight}). Each slice then starts with an uncounted lead-in
 * of ten round trips. {@code warmup} limits the total time of these lead-ins. If they would take
 * longer, rvi uses fewer slices, but at least three.
 *
 * <p>The share of a gap that matched windows remove is reported only if the gap was at least 10%,
 * both overall and in every repetition.
 *
 * <p>The case with one distant follower has no baseline. In the preset {@code designs-network},
 * only ISR gets matched windows, because Raft's windows are already wide enough at that preset's
 * rate, and Kafka's cannot be set.
 */
@NullMarked
package io.rvi.bench.internal.experiments.distance;

import org.jspecify.annotations.NullMarked;
