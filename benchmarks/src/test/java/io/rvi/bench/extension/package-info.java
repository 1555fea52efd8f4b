/**
 * Adds experiments and backends the way a user would, and runs them in a separate process. Start
 * with {@code NewExperimentTest}.
 */
@NullMarked
package io.rvi.bench.extension;

import org.jspecify.annotations.NullMarked;
