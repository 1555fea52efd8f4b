/** The CSV writer used for every derived and exported table. */
@NullMarked
package io.rvi.bench.analysis.internal.stored.csv;

import org.jspecify.annotations.NullMarked;
