/**
 * Judges a run's validity, and whether its stored values follow from its raw files. Start with
 * {@code RunVerdict}.
 */
@NullMarked
package io.rvi.bench.verify;

import org.jspecify.annotations.NullMarked;
