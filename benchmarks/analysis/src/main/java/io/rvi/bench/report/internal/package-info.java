/**
 * The parts that an experiment contributes to a report, and the code that assembles those parts
 * into documents.
 */
@NullMarked
package io.rvi.bench.report.internal;

import org.jspecify.annotations.NullMarked;
