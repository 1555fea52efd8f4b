/**
 * The interface between the harness and a backend: how to start nodes and connect clients, what the
 * backend supports, and which settings it accepts. Start with {@link io.rvi.spi.LogBackend}. Its
 * implementations are discovered through {@link java.util.ServiceLoader}, so the harness never
 * compiles against one.
 */
@NullMarked
package io.rvi.spi;

import org.jspecify.annotations.NullMarked;
