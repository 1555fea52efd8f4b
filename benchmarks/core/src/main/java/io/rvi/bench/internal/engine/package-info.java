/**
 * Plans and runs the trials of the registered experiments, without depending on any specific
 * experiment. Start with {@code Experiment}, and then read {@code PlanDraft} and {@code
 * TrialRunner}.
 */
@NullMarked
package io.rvi.bench.internal.engine;

import org.jspecify.annotations.NullMarked;
