/**
 * The {@code ratis} backend: Apache Ratis without rvi's changes. Start with {@link
 * io.rvi.reference.ratis.RatisBackend}. Not public API.
 */
@NullMarked
package io.rvi.reference.ratis;

import org.jspecify.annotations.NullMarked;
