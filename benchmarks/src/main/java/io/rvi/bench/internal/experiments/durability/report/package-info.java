/** Figures, tables and raw-data checks of the durability experiment. */
@NullMarked
package io.rvi.bench.internal.experiments.durability.report;

import org.jspecify.annotations.NullMarked;
