/** The data, tables and conditions that reports and reviews share. */
@NullMarked
package io.rvi.bench.analysis.internal.documents;

import org.jspecify.annotations.NullMarked;
