/**
 * Measures the effect of delaying, pausing or partitioning followers under load. Start with {@code
 * SlowExperiment}, which plans the trials, and then read {@code SlowRun}.
 *
 * <p>The slowdowns come in seeded random order. Each lasts for {@code slowTime}, except that a link
 * cut lasts for {@code linkCut}. The undisturbed period before each lasts half of {@code slowTime},
 * and all replicas catch up between slowdowns.
 *
 * <p>Evictions and leader changes are found by polling every 50 ms.
 */
@NullMarked
package io.rvi.bench.experiment.slow;

import org.jspecify.annotations.NullMarked;
