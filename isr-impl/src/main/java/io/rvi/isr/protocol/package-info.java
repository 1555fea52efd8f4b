/**
 * The in-sync replica (ISR) protocol as pure state machines: {@code (state, event, nowMs) ->
 * effects}. This package and its subpackages use no I/O, clock, threads or randomness, so the same
 * code runs in production and in the simulator. The rules (R1 and so on) and invariants (G1 and so
 * on) are listed in {@code isr-impl/README.md}, and the ZooKeeper client pitfalls (Z2 and so on) in
 * the package {@code io.rvi.isr.coordination}.
 *
 * <p>This package holds the values and rules that the state machines share with each other and with
 * the log and the network. Read {@code ReplicaCore} in the subpackage {@code replica} first, which
 * is the state machine of a replica, and then {@code ControllerCore} in {@code controller}.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>The <em>shell</em> is the code that delivers events to a state machine and executes its
 *       effects: a real node or the simulator.
 *   <li>A <em>storage id</em> identifies the contents of a node's disk, and an <em>incarnation</em>
 *       is one registration of the node in ZooKeeper. See {@link io.rvi.isr.protocol.Member}.
 *   <li>A replica's <em>counted offset</em> is how far its log counts towards a commit: the log end
 *       with flush {@code none}, otherwise the durable offset.
 *   <li>A replica is <em>electable</em> if it is in the ISR or among the eligible leader replicas
 *       (ELR).
 * </ul>
 */
@NullMarked
package io.rvi.isr.protocol;

import org.jspecify.annotations.NullMarked;
