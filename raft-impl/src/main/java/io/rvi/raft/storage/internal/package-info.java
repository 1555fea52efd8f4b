/**
 * The snapshot that replaces the deleted prefix of a partition's log. Read {@link
 * io.rvi.raft.storage.internal.Snapshot} first.
 */
@NullMarked
package io.rvi.raft.storage.internal;

import org.jspecify.annotations.NullMarked;
