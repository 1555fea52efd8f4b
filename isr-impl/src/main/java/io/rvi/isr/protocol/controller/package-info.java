/**
 * The state machine of the controller. Read {@link io.rvi.isr.protocol.controller.ControllerCore}
 * first. The package {@code io.rvi.isr.protocol} defines the terms.
 *
 * <h2>How to drive a controller</h2>
 *
 * <p>Every node has a {@link io.rvi.isr.protocol.controller.ControllerCore}, owned by one thread.
 * {@code Won} starts a term with its own controller epoch: the core emits {@code ReadAll} and
 * starts work when the result arrives. Effects are executed in order, but the results of reads and
 * writes may arrive in any order.
 *
 * <p>The shell delivers {@code Lost} when the ZooKeeper session has ended or another node has
 * become controller. This ends the term, and the core ignores the results of its earlier requests.
 * No {@code Tick} is delivered while the session is suspended.
 */
@NullMarked
package io.rvi.isr.protocol.controller;

import org.jspecify.annotations.NullMarked;
