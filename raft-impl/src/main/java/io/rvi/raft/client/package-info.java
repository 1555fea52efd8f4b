/**
 * The Raft client, which discovers leaders, batches appends, reads records, and retries until a
 * deadline. Read {@link io.rvi.raft.client.RaftLogClient} first.
 */
@NullMarked
package io.rvi.raft.client;

import org.jspecify.annotations.NullMarked;
