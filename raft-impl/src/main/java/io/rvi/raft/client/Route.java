package io.rvi.raft.client;

import io.rvi.raft.link.NodeLink;

/**
 * A partition's leader, a connection to it, and the partition's turn to send to that node (see
 * {@code NodeTurns}). No two routes are equal, because each one opens a new connection.
 */
record Route(
    LeaderTracker leaders, Leader leader, NodeLink link, NodeTurns turns, NodeTurns.Turn turn) {}
