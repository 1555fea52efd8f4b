/**
 * Decides, for both transports, which appends a network thread may handle itself. Also makes Ratis
 * forget entries that will never be applied.
 */
@NullMarked
package io.rvi.raft.tuning.internal;

import org.jspecify.annotations.NullMarked;
