/** The JSON files that a run stores in its bundle. */
@NullMarked
package io.rvi.bench.result.internal.stored;

import org.jspecify.annotations.NullMarked;
