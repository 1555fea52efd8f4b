/**
 * The connections over which clients and other nodes send requests to a node, and the frames of the
 * TCP transport. The package also has the node addresses and a rate limiter for retries. Read
 * {@link io.rvi.raft.link.NodeLink} first, and {@link io.rvi.raft.link.Frame} for the format.
 */
@NullMarked
package io.rvi.raft.link;

import org.jspecify.annotations.NullMarked;
