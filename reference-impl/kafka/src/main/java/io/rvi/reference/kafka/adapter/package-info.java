/**
 * The part of the {@code kafka} backend that runs on Kafka's class path. Start with {@link
 * io.rvi.reference.kafka.adapter.Adapter}. Not public API.
 */
@NullMarked
package io.rvi.reference.kafka.adapter;

import org.jspecify.annotations.NullMarked;
