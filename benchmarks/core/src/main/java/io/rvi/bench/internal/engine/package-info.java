/**
 * Reads the configuration of the registered experiments, and plans and runs their trials, without
 * depending on any specific experiment. Start with {@code Experiment}, and then read {@code
 * PlanDraft} and {@code TrialRunner}.
 */
@NullMarked
package io.rvi.bench.internal.engine;

import org.jspecify.annotations.NullMarked;
