/** Predictions, warnings, statistics and tables that several experiments share. */
@NullMarked
package io.rvi.bench.analysis.internal;

import org.jspecify.annotations.NullMarked;
