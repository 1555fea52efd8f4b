/** Figures, tables and raw-data checks of the durability experiment. */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.durability;

import org.jspecify.annotations.NullMarked;
