/**
 * Connections that clients and other nodes use to send requests to a node over either transport,
 * their addresses, and a rate limiter for retries. Read {@link io.rvi.raft.link.NodeLink} first.
 */
@NullMarked
package io.rvi.raft.link;

import org.jspecify.annotations.NullMarked;
