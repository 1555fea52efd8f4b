/**
 * Measures how many crashes a cluster tolerates before writes stop, and how many disk losses an
 * acknowledged record survives.
 */
@NullMarked
package io.rvi.bench.internal.experiments.tolerance;

import org.jspecify.annotations.NullMarked;
