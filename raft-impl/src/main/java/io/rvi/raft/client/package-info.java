/** The Raft client: leader discovery, batched appends, reads, and retries up to a deadline. */
@NullMarked
package io.rvi.raft.client;

import org.jspecify.annotations.NullMarked;
