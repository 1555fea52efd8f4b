/**
 * Measures how long writes stall after each kind of failure. Start with {@code OutageExperiment},
 * which plans the trials, and then read {@code OutageCluster}.
 */
@NullMarked
package io.rvi.bench.internal.experiments.outage;

import org.jspecify.annotations.NullMarked;
