/** Latency against offered rate, and the highest sustained rate. */
@NullMarked
package io.rvi.bench.internal.experiments.rate;

import org.jspecify.annotations.NullMarked;
