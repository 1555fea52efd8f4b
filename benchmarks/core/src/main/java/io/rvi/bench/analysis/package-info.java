/**
 * Turns findings into figures, with the statistics that all experiments share, and gives each
 * figure its id, meaning, sample and conditions. Start with {@code RunData}, which is the input,
 * and then read {@code LoadFigures} and {@code Measurement}.
 */
@NullMarked
package io.rvi.bench.analysis;

import org.jspecify.annotations.NullMarked;
