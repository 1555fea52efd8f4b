/**
 * A replicated log on a key-value store. Each batch has its own key, and one <em>head</em> key per
 * partition orders the appends by compare-and-set. Start with {@link io.rvi.reference.kv.Store},
 * then read {@code Appender}. Not public API.
 */
@NullMarked
package io.rvi.reference.kv;

import org.jspecify.annotations.NullMarked;
