/**
 * Starts, monitors and stops a node's Ratis server. Read {@link io.rvi.raft.node.RaftNode} first.
 */
@NullMarked
package io.rvi.raft.node;

import org.jspecify.annotations.NullMarked;
