/**
 * A node's files: its data directory, the registry of its groups, the snapshot that replaces the
 * deleted prefix of a log, and the marker that shows that a replica is still joining its group.
 *
 * <p>This package also reads Ratis's log files directly, to distinguish a torn write at the end of
 * a log from corruption before a node starts, and to read the records of a stopped node. Start with
 * {@link io.rvi.raft.storage.NodeDirectory}, and then read {@link
 * io.rvi.raft.storage.SegmentScanner}, which describes the format of the log files.
 */
@NullMarked
package io.rvi.raft.storage;

import org.jspecify.annotations.NullMarked;
