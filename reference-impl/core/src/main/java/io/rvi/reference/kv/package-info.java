/** A replicated log on a key-value store. Not public API. */
@NullMarked
package io.rvi.reference.kv;

import org.jspecify.annotations.NullMarked;
