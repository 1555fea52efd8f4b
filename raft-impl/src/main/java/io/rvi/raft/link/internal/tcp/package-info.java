/**
 * The frames and outgoing connections of the TCP transport, which clients and nodes share. Read
 * {@link io.rvi.raft.link.internal.tcp.Frame} first.
 */
@NullMarked
package io.rvi.raft.link.internal.tcp;

import org.jspecify.annotations.NullMarked;
