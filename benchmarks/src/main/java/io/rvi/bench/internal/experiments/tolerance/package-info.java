/** Crashes after which writes resume, and disk losses that records survive. */
@NullMarked
package io.rvi.bench.internal.experiments.tolerance;

import org.jspecify.annotations.NullMarked;
