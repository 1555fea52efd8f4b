/**
 * Runs a Raft node: its data directory, its Ratis server and the groups that it hosts. Read {@link
 * io.rvi.raft.node.RaftNode} first.
 */
@NullMarked
package io.rvi.raft.node;

import org.jspecify.annotations.NullMarked;
