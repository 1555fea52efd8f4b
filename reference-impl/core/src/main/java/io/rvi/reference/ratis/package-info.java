/** The {@code ratis} backend: Apache Ratis without rvi's changes. Not public API. */
@NullMarked
package io.rvi.reference.ratis;

import org.jspecify.annotations.NullMarked;
