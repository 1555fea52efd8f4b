/** Measures the hosts of a run before it starts. */
@NullMarked
package io.rvi.bench.internal.trial.survey;

import org.jspecify.annotations.NullMarked;
