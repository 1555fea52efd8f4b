/** Keeps what a run has finished, so that it can continue after an interruption. */
@NullMarked
package io.rvi.bench.internal.engine.resume;

import org.jspecify.annotations.NullMarked;
