/**
 * Measures latency as a function of the round-trip time between nodes, for the backends and for the
 * baseline under both acknowledgement rules (all followers, or a majority). Start with {@code
 * DistanceExperiment}.
 *
 * <p>The load is measured in short slices. Each starts with an uncounted lead-in, and the lead-ins
 * share the {@code warmup} time equally. With a slow follower or with Kafka, latency is steady only
 * once the client has reached its limit of requests in flight ({@code inFlight}), which takes up to
 * ten round trips. If the lead-ins would be shorter, rvi uses fewer slices, but at least three.
 *
 * <p>A design can also run with matched windows: limits on the data in flight that are widened by
 * the same rule for every backend. The share of the latency gap between two backends that these
 * windows remove is reported only if the gap was at least 10%, both overall and in every
 * repetition.
 *
 * <p>The case with one distant follower has no baseline. In the preset {@code designs-network},
 * only ISR gets matched windows, because Raft's windows are already wide enough at that preset's
 * rate, and Kafka's cannot be set.
 */
@NullMarked
package io.rvi.bench.experiment.distance;

import org.jspecify.annotations.NullMarked;
