/** What a stored plan means under its rules version: its loads, baselines and predictions. */
@NullMarked
package io.rvi.bench.analysis.internal.stored.plan;

import org.jspecify.annotations.NullMarked;
