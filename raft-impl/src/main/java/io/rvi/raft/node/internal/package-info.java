/**
 * Parts of a node that other packages of this backend use, and that are not API. {@link
 * io.rvi.raft.node.internal.LogHeap}, the only class, keeps the logs from filling the heap.
 */
@NullMarked
package io.rvi.raft.node.internal;

import org.jspecify.annotations.NullMarked;
