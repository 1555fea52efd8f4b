/** Describes backend {@code kafka} without needing Kafka's jars. None of it is API. */
@NullMarked
package io.rvi.reference.kafka;

import org.jspecify.annotations.NullMarked;
