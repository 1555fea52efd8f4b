/**
 * Holds the connections to the remote hosts or pods on which a run starts its servers. Start with
 * {@code Fleet}.
 */
@NullMarked
package io.rvi.bench.lab.internal.fleet;

import org.jspecify.annotations.NullMarked;
