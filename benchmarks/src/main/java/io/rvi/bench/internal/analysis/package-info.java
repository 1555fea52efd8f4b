/** Predictions, warnings, statistics and tables that several experiments share. */
@NullMarked
package io.rvi.bench.internal.analysis;

import org.jspecify.annotations.NullMarked;
