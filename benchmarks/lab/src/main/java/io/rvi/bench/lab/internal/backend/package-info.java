/** Loads backends from outside the class path. */
@NullMarked
package io.rvi.bench.lab.internal.backend;

import org.jspecify.annotations.NullMarked;
