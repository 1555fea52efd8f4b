/**
 * Configures, starts and stops the individual servers of a cluster. Start with {@code Server}, and
 * then read {@code ServerSlot} and {@code ProcessServer}.
 */
@NullMarked
package io.rvi.bench.lab.internal.server;

import org.jspecify.annotations.NullMarked;
