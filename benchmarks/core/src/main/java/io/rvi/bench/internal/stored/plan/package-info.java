/**
 * Interprets a stored plan's loads, baselines and predictions under the rules version that the plan
 * records. Start with {@code Rules}.
 */
@NullMarked
package io.rvi.bench.internal.stored.plan;

import org.jspecify.annotations.NullMarked;
