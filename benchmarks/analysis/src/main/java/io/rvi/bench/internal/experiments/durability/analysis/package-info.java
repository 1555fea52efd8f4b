/** Figures, tables and raw-data checks of the durability experiment. */
@NullMarked
package io.rvi.bench.internal.experiments.durability.analysis;

import org.jspecify.annotations.NullMarked;
