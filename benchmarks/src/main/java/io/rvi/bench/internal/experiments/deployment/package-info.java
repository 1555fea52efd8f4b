/**
 * Measures latency, traffic, pauses and failures with one node per zone and a topic's leaders
 * spread over the nodes.
 */
@NullMarked
package io.rvi.bench.internal.experiments.deployment;

import org.jspecify.annotations.NullMarked;
