/**
 * Defines the {@code kafka} backend without depending on Kafka's jars. Start with {@link
 * io.rvi.reference.kafka.KafkaBackend}. Not public API.
 */
@NullMarked
package io.rvi.reference.kafka;

import org.jspecify.annotations.NullMarked;
