/**
 * Builds what readers see of a stored run: its tables, charts, report and citations. The same data
 * produces byte-identical files in every locale. Start with {@code Analysis}, through which an
 * experiment contributes, and then read {@code Metrics}, which chooses the figures, and {@code
 * ReportDocument}.
 */
@NullMarked
package io.rvi.bench.report;

import org.jspecify.annotations.NullMarked;
