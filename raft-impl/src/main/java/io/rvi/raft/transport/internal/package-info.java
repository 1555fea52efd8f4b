/**
 * The corrections to Ratis's leader and follower that the transport applies. Read {@link
 * io.rvi.raft.transport.internal.FencedServer} first.
 */
@NullMarked
package io.rvi.raft.transport.internal;

import org.jspecify.annotations.NullMarked;
