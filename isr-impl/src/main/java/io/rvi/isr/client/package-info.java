/**
 * The client of an ISR cluster. It finds leaders, batches appends, retries them without creating
 * duplicates, and reads records. Every operation completes or fails within its deadline.
 *
 * <p>Read {@link io.rvi.isr.client.IsrLogClient} first. It passes appends to an {@code Appender}
 * and reads to a {@code PartitionReader}, both of which find the leader in a {@code TopicView}.
 */
@NullMarked
package io.rvi.isr.client;

import org.jspecify.annotations.NullMarked;
