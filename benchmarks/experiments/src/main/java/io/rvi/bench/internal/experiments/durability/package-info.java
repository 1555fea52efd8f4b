/**
 * Measures how many records are lost because of power failures and unsafe settings. Start with
 * {@code DurabilityExperiment}, which plans the trials, and then read {@code DurabilityTrial}.
 */
@NullMarked
package io.rvi.bench.internal.experiments.durability;

import org.jspecify.annotations.NullMarked;
