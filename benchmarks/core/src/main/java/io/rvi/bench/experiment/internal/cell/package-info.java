/**
 * Describes what a cell's backend supports, which services it needs, and how it can be slowed down.
 * Start with {@code BackendSupport}.
 */
@NullMarked
package io.rvi.bench.experiment.internal.cell;

import org.jspecify.annotations.NullMarked;
