/**
 * Records which trials of a run have finished, so that the run can resume after an interruption.
 * Start with {@code Journal}.
 */
@NullMarked
package io.rvi.bench.internal.engine.resume;

import org.jspecify.annotations.NullMarked;
