/** The part of the {@code kafka} backend that runs on Kafka's class path. Not public API. */
@NullMarked
package io.rvi.reference.kafka.adapter;

import org.jspecify.annotations.NullMarked;
