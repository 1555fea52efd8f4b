/** The parts that an experiment contributes to a report, and their assembly into documents. */
@NullMarked
package io.rvi.bench.internal.report;

import org.jspecify.annotations.NullMarked;
