/**
 * The majority-quorum backend, built on Apache Ratis.
 *
 * <p>Each node runs one Ratis server, and each partition is one Raft group. One more group, the
 * <em>catalog</em>, spans all nodes and records which topics exist and which nodes host their
 * partitions. A partition's Raft log is also its record log, so each replica stores a record only
 * once. The partition's state machine keeps what would be expensive to look up in the log: the log
 * index of each offset, and what each producer has already appended.
 *
 * <p>{@code raft-impl/README.md} lists the subpackages in dependency order. Read {@link
 * io.rvi.raft.node.RaftNode} first for the server, and {@link io.rvi.raft.client.RaftLogClient} for
 * the client.
 */
@NullMarked
package io.rvi.raft;

import org.jspecify.annotations.NullMarked;
