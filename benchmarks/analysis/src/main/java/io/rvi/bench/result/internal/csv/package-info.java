/** The CSV writer used for every derived and exported table. */
@NullMarked
package io.rvi.bench.result.internal.csv;

import org.jspecify.annotations.NullMarked;
