/**
 * Measures how many crashes a cluster tolerates before writes stop, and how many disk losses an
 * acknowledged record survives. Start with {@code ToleranceExperiment}, which plans the trials, and
 * then read {@code CrashTrial} and {@code LossTrial}.
 */
@NullMarked
package io.rvi.bench.internal.experiments.tolerance;

import org.jspecify.annotations.NullMarked;
