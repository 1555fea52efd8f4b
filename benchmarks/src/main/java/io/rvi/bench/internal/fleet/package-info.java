/** The hosts of topology {@code hosts}: their connections, and what is measured of them. */
@NullMarked
package io.rvi.bench.internal.fleet;

import org.jspecify.annotations.NullMarked;
