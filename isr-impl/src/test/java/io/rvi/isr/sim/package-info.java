/**
 * Tests of the simulator, and of the protocol under simulation. Mutation tests check that the
 * simulator detects deliberately introduced bugs.
 */
@NullMarked
package io.rvi.isr.sim;

import org.jspecify.annotations.NullMarked;
