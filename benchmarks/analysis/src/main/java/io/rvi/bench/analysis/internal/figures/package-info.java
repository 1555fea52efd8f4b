/** The statistics that turn findings into figures, for all experiments. */
@NullMarked
package io.rvi.bench.analysis.internal.figures;

import org.jspecify.annotations.NullMarked;
