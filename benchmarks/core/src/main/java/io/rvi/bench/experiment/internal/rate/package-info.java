/**
 * Implements the search for the highest sustained rate, on which the public {@code RateFinding}
 * depends.
 */
@NullMarked
package io.rvi.bench.experiment.internal.rate;

import org.jspecify.annotations.NullMarked;
