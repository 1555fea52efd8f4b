/**
 * Connections that clients and other nodes use to send requests to a node, their addresses, and a
 * rate limiter for retries.
 */
@NullMarked
package io.rvi.raft.link;

import org.jspecify.annotations.NullMarked;
