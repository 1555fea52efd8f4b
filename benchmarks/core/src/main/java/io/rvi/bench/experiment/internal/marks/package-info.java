/**
 * Decides which marks (warnings about a measurement) a load and its figures get. Start with {@code
 * ConditionMarks}.
 */
@NullMarked
package io.rvi.bench.experiment.internal.marks;

import org.jspecify.annotations.NullMarked;
