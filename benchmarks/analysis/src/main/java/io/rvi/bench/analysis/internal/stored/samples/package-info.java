/** Readers of the files that hold one line for each operation. */
@NullMarked
package io.rvi.bench.analysis.internal.stored.samples;

import org.jspecify.annotations.NullMarked;
