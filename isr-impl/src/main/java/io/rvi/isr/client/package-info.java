/**
 * The client of an ISR cluster: the part of it that {@link io.rvi.client} leaves to a backend.
 *
 * <p>Read {@link io.rvi.isr.client.IsrLogClient} first. Appends take a {@code PartitionRoute} and
 * reads go to a {@code PartitionReader}, both of which find the leader in a {@code TopicView}.
 */
@NullMarked
package io.rvi.isr.client;

import org.jspecify.annotations.NullMarked;
