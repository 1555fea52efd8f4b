/**
 * The client of a Raft cluster: the part of it that {@link io.rvi.client} leaves to a backend. Read
 * {@link io.rvi.raft.client.RaftLogClient} first. All state is confined to the client's network
 * thread, unless a class says otherwise.
 */
@NullMarked
package io.rvi.raft.client;

import org.jspecify.annotations.NullMarked;
