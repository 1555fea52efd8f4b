/**
 * The client that the ISR and Raft backends share, so that a comparison of the two measures their
 * protocols. It is not API.
 *
 * <p>Read {@link io.rvi.client.Pipeline} first, and then {@link io.rvi.client.Appender}. A backend
 * supplies a {@link io.rvi.client.Route} for each partition, and the attempts of its other
 * operations. Unless stated otherwise, an object may be used only on the client's {@link
 * io.rvi.client.Loop}.
 */
@NullMarked
package io.rvi.client;

import org.jspecify.annotations.NullMarked;
