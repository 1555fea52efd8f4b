/**
 * Backends whose servers are separate programs, such as Kafka. The backend describes each process;
 * the harness starts, supervises and signals it.
 */
@NullMarked
package io.rvi.spi.server;

import org.jspecify.annotations.NullMarked;
