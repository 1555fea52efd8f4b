/** Decides which marks a load and its figures get. */
@NullMarked
package io.rvi.bench.experiment.internal.marks;

import org.jspecify.annotations.NullMarked;
