/**
 * Computes the statistics that turn findings into figures, for all experiments. Start with {@code
 * RunData}, which is the input, and then read {@code LoadFigures}.
 */
@NullMarked
package io.rvi.bench.internal.figures;

import org.jspecify.annotations.NullMarked;
