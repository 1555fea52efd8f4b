/**
 * Plans, runs and resumes the trials of the registered experiments, without depending on any
 * specific one, and measures the hosts before a run. Start with {@code Experiment}, and then read
 * {@code PlanDraft} and {@code TrialRunner}.
 */
@NullMarked
package io.rvi.bench.run;

import org.jspecify.annotations.NullMarked;
