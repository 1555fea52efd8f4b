/**
 * A deterministic simulator of the replication protocol. It runs the production state machines of
 * {@link io.rvi.isr.protocol} against simulated nodes, disks, clocks, network and ZooKeeper. A
 * single event queue drives everything, so one seed reproduces a run.
 *
 * <p>A run is called a <em>walk</em> and has two phases. In the first phase the simulator injects
 * faults. In the second phase it injects no more faults, and the cluster must converge. The
 * protocol's invariants are checked after every event.
 *
 * <p>{@link io.rvi.isr.sim.Simulation} is the entry point. Read it first, and then {@code Walk}.
 * The scripted scenarios start at {@link io.rvi.isr.sim.Schedules}.
 */
@NullMarked
package io.rvi.isr.sim;

import org.jspecify.annotations.NullMarked;
