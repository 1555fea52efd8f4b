/** Decides which marks a load and its figures get. */
@NullMarked
package io.rvi.bench.internal.marks;

import org.jspecify.annotations.NullMarked;
