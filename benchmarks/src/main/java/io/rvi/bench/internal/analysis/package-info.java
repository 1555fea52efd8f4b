/** Predictions, marks and statistics that several experiments share. */
@NullMarked
package io.rvi.bench.internal.analysis;

import org.jspecify.annotations.NullMarked;
