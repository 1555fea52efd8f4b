/**
 * Tests of the protocol's state machines, table-driven or checked against naive reference
 * implementations.
 */
@NullMarked
package io.rvi.isr.protocol;

import org.jspecify.annotations.NullMarked;
