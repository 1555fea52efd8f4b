/** Reads a bundle's raw files independently of the code that measured, and checks stored values. */
@NullMarked
package io.rvi.bench.internal.raw;

import org.jspecify.annotations.NullMarked;
