/**
 * Code that several reference backends share. Start with {@link
 * io.rvi.reference.common.BackendJars}, which finds and isolates a backend's jars. Not public API.
 */
@NullMarked
package io.rvi.reference.common;

import org.jspecify.annotations.NullMarked;
