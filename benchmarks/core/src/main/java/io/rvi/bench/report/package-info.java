/**
 * The public entry points for deriving, reporting, exporting and verifying a run's results. The
 * same input data produces byte-identical files in every locale. {@code docs/reference/bundles.md}
 * describes the files. Start with {@link io.rvi.bench.report.Derived}.
 */
@NullMarked
package io.rvi.bench.report;

import org.jspecify.annotations.NullMarked;
