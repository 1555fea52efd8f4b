/**
 * The interface between the harness and a backend: how to start nodes and connect clients, what the
 * backend supports, and which settings it accepts. Implementations of {@link io.rvi.spi.LogBackend}
 * are discovered through {@link java.util.ServiceLoader}, so the harness never compiles against
 * one.
 */
@NullMarked
package io.rvi.spi;

import org.jspecify.annotations.NullMarked;
