/** The part of backend {@code kafka} that runs on Kafka's class path. None of it is API. */
@NullMarked
package io.rvi.reference.kafka.adapter;

import org.jspecify.annotations.NullMarked;
