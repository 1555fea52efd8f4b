/**
 * Backends whose servers are separate programs, such as Kafka. The backend describes each process;
 * the harness starts, supervises and signals it. Start with {@link
 * io.rvi.spi.server.ServerBackend}.
 */
@NullMarked
package io.rvi.spi.server;

import org.jspecify.annotations.NullMarked;
