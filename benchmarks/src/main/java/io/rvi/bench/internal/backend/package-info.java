/** Loads backends from outside the class path. */
@NullMarked
package io.rvi.bench.internal.backend;

import org.jspecify.annotations.NullMarked;
