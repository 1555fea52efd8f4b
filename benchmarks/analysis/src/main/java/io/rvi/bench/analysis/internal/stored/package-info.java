/** The JSON files that a run stores in its bundle. */
@NullMarked
package io.rvi.bench.analysis.internal.stored;

import org.jspecify.annotations.NullMarked;
