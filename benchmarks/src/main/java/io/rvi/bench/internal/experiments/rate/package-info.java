/**
 * Measures latency as a function of the offered rate, and finds the highest rate that a cluster
 * sustains.
 */
@NullMarked
package io.rvi.bench.internal.experiments.rate;

import org.jspecify.annotations.NullMarked;
