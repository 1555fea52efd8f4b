/**
 * Decides which appends a network thread may handle itself, on either transport, and makes Ratis
 * forget entries that will never be applied.
 */
@NullMarked
package io.rvi.raft.tuning.internal;

import org.jspecify.annotations.NullMarked;
