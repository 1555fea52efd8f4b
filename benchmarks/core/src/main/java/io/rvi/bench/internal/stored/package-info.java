/**
 * Reads and writes the JSON files that a run stores in its bundle, and locates bundles. Start with
 * {@code RunFiles}.
 */
@NullMarked
package io.rvi.bench.internal.stored;

import org.jspecify.annotations.NullMarked;
