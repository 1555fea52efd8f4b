/**
 * Shared internals of the lab: run directories, server placement, addresses, timeouts and cleanup.
 * Start with {@code RunDirectory}.
 */
@NullMarked
package io.rvi.bench.lab.internal;

import org.jspecify.annotations.NullMarked;
