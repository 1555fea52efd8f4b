/**
 * The majority-quorum backend, built on Apache Ratis.
 *
 * <p>Each node runs one Ratis server, and each partition is one Raft group. One more group, the
 * <em>catalog</em>, spans all nodes and records which topics exist and which nodes host their
 * partitions. A partition's Raft log is also its record log, so each replica stores a record only
 * once. The partition's state machine keeps what would be expensive to look up in the log: the log
 * index of each offset, and what each producer has already appended.
 *
 * <p>The subpackages are {@code node} (the server), {@code client}, {@code machine} (replicated
 * state), {@code wire} (messages), {@code link} (connections to nodes), {@code transport} (the
 * transport between nodes), {@code storage} (direct access to Ratis's log files), {@code tuning}
 * (reflective access to Ratis), {@code config} (settings) and {@code metrics} (disables Ratis's
 * metrics). Read {@link io.rvi.raft.node.RaftNode} first.
 */
@NullMarked
package io.rvi.raft;

import org.jspecify.annotations.NullMarked;
