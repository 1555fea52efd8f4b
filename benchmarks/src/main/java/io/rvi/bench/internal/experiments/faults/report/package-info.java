/** The table and derived files of fault trials. */
@NullMarked
package io.rvi.bench.internal.experiments.faults.report;

import org.jspecify.annotations.NullMarked;
