/** A Raft node: its data directory, its Ratis server and the groups that it hosts. */
@NullMarked
package io.rvi.raft.node;

import org.jspecify.annotations.NullMarked;
