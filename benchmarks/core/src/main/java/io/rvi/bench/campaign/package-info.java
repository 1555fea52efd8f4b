/**
 * Fault-injection trials. Each trial runs producers and a reader against a fresh cluster, injects a
 * schedule of faults, and records every operation. The history checker then compares that history
 * with the final contents of the log. Start with {@link io.rvi.bench.campaign.FaultTrialPlan}.
 * {@code FaultTrial} runs such a plan.
 */
@NullMarked
package io.rvi.bench.campaign;

import org.jspecify.annotations.NullMarked;
