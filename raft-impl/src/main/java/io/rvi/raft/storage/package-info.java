/**
 * Reads Ratis's log files directly, to distinguish a torn tail from corruption before a node starts
 * and to read a stopped node's records. Also holds the marker file of a replica that is still
 * joining its group.
 */
@NullMarked
package io.rvi.raft.storage;

import org.jspecify.annotations.NullMarked;
