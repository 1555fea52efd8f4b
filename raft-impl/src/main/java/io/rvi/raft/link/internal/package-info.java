/**
 * Chooses the transport of a connection to a node. Read {@link io.rvi.raft.link.internal.Dialer}
 * first.
 */
@NullMarked
package io.rvi.raft.link.internal;

import org.jspecify.annotations.NullMarked;
