/** Builds the results table and the derived data files of the fault-injection trials. */
@NullMarked
package io.rvi.bench.internal.experiments.faults.analysis;

import org.jspecify.annotations.NullMarked;
