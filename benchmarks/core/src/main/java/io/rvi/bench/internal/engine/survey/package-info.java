/** Measures the hosts of a run before it starts. Start with {@code FleetRecord}. */
@NullMarked
package io.rvi.bench.internal.engine.survey;

import org.jspecify.annotations.NullMarked;
