/**
 * Builds a run's summary, charts and report. Start with {@code Metrics}, the table of figures that
 * drives all three, and then read {@code ReportDocument}.
 */
@NullMarked
package io.rvi.bench.internal.documents.report;

import org.jspecify.annotations.NullMarked;
