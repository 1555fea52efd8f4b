/**
 * What a bundle's figures mean and what limits them, as records. Decisions use their fields; their
 * words are only displayed.
 */
@NullMarked
package io.rvi.bench.analysis.internal.stored.meaning;

import org.jspecify.annotations.NullMarked;
