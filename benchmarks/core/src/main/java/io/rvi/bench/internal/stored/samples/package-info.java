/** Reads the raw files that hold one line per operation. Start with {@code OperationLines}. */
@NullMarked
package io.rvi.bench.internal.stored.samples;

import org.jspecify.annotations.NullMarked;
