/**
 * Fits the latency model of {@code rvi predict} to a bundle, so that its measurements can be
 * applied to other hardware. Start with {@code LatencyModel}.
 */
@NullMarked
package io.rvi.bench.predict;

import org.jspecify.annotations.NullMarked;
