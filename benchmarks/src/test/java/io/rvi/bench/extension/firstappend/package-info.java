/**
 * A small but complete experiment, which the manual uses as its example. The only class is {@code
 * FirstAppendExperiment}.
 */
@NullMarked
package io.rvi.bench.extension.firstappend;

import org.jspecify.annotations.NullMarked;
