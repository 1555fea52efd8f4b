/** A run's summary, charts and report, which are built from the table of metrics. */
@NullMarked
package io.rvi.bench.analysis.internal.documents.report;

import org.jspecify.annotations.NullMarked;
