/**
 * Measures the effect of delaying, pausing or partitioning followers under load. Start with {@code
 * SlowExperiment}, which plans the trials, and then read {@code SlowRun}.
 */
@NullMarked
package io.rvi.bench.internal.experiments.slow;

import org.jspecify.annotations.NullMarked;
