/**
 * Calls every experiment's analysis to order a plan, judge a run and derive its report, without
 * depending on any specific experiment. Start with {@code ExperimentAnalysis}, and then read {@code
 * RunReport}.
 */
@NullMarked
package io.rvi.bench.internal.analysis;

import org.jspecify.annotations.NullMarked;
