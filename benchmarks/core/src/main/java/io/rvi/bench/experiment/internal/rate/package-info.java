/** The search for the highest sustained rate, which the released {@code RateFinding} needs. */
@NullMarked
package io.rvi.bench.experiment.internal.rate;

import org.jspecify.annotations.NullMarked;
