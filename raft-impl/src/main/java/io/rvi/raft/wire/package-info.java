/**
 * The messages that clients and replicas exchange inside Ratis requests and replies, and their
 * binary encoding. This package holds only values, with no I/O and no threads. Read {@link
 * io.rvi.raft.wire.AppendRequest} first for writes, and {@link io.rvi.raft.wire.Query} for reads.
 */
@NullMarked
package io.rvi.raft.wire;

import org.jspecify.annotations.NullMarked;
