/**
 * A node's side of the TCP transport. Read {@link io.rvi.raft.transport.internal.tcp.TcpAppender}
 * for the leader, and then {@link io.rvi.raft.transport.internal.tcp.InboundRequests} for the
 * receiver.
 */
@NullMarked
package io.rvi.raft.transport.internal.tcp;

import org.jspecify.annotations.NullMarked;
