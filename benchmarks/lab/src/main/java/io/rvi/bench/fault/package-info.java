/**
 * Injectable faults, and schedules that say when to inject each fault, relative to the start of the
 * load.
 *
 * <p>A {@link io.rvi.bench.fault.Fault} has a name and can explain why it is unavailable on a given
 * cluster. Injecting a fault returns an {@link io.rvi.bench.fault.Injected}, which verifies that
 * the fault took effect and later heals the fault. {@link io.rvi.bench.fault.FaultRunner} runs a
 * schedule, and checks the cluster's health before and after. A trial is invalid if one of its
 * faults did not take effect. Start reading at {@code FaultKind}, which lists all faults.
 */
@NullMarked
package io.rvi.bench.fault;

import org.jspecify.annotations.NullMarked;
