/**
 * Loads backends from outside the class path, and determines each backend's effective settings and
 * unsupported features.
 */
@NullMarked
package io.rvi.bench.internal.backend;

import org.jspecify.annotations.NullMarked;
