/** Writes every derived and exported CSV table. The only class is {@code Csv}. */
@NullMarked
package io.rvi.bench.internal.stored.csv;

import org.jspecify.annotations.NullMarked;
