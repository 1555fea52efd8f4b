/**
 * Code that several reference backends share. Start with {@link
 * io.rvi.reference.internal.BackendJars}, which finds and isolates a backend's jars. Not public
 * API.
 */
@NullMarked
package io.rvi.reference.internal;

import org.jspecify.annotations.NullMarked;
