/**
 * Implements the search for the highest sustained rate. The public {@code RateFinding} depends on
 * this package.
 */
@NullMarked
package io.rvi.bench.experiment.internal.rate;

import org.jspecify.annotations.NullMarked;
