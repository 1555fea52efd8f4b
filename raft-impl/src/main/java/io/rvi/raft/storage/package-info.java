/**
 * Reads Ratis's log files directly. Before a node starts, this package distinguishes a torn write
 * at the end of a log from corruption. It also reads the records of a stopped node, and manages the
 * marker file that shows that a replica is still joining its group. Start with {@link
 * io.rvi.raft.storage.SegmentScanner}, which describes the file format.
 */
@NullMarked
package io.rvi.raft.storage;

import org.jspecify.annotations.NullMarked;
