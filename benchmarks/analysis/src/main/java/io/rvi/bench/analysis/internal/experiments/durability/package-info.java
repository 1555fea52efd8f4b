/**
 * Derives the figures and tables of the durability experiment, judges its claims and checks its raw
 * data. Start with {@code DurabilityAnalysis}.
 */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.durability;

import org.jspecify.annotations.NullMarked;
