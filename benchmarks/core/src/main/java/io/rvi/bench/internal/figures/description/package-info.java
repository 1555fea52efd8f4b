/** Gives each figure its id, meaning, sample and conditions. Start with {@code Measurement}. */
@NullMarked
package io.rvi.bench.internal.figures.description;

import org.jspecify.annotations.NullMarked;
