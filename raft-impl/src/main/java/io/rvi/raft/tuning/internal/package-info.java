/** Decides which appends a network thread may handle itself, on either transport. */
@NullMarked
package io.rvi.raft.tuning.internal;

import org.jspecify.annotations.NullMarked;
