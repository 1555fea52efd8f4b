/**
 * A node's side of the TCP transport. Read {@link io.rvi.raft.transport.TcpAppender} for the
 * leader, and then {@link io.rvi.raft.transport.InboundRequests} for the receiver.
 */
@NullMarked
package io.rvi.raft.transport;

import org.jspecify.annotations.NullMarked;
