/**
 * Calls every {@code Analysis} to judge a run and derive its report, without depending on any
 * specific experiment. Start with {@code RunReport}.
 */
@NullMarked
package io.rvi.bench.internal.analysis;

import org.jspecify.annotations.NullMarked;
