/** What an experiment contributes to a report, and the assembly of those parts into documents. */
@NullMarked
package io.rvi.bench.internal.report;

import org.jspecify.annotations.NullMarked;
