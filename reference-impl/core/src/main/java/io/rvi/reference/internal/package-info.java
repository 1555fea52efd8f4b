/** Locates the jars of the reference backends that have their own class path. Not public API. */
@NullMarked
package io.rvi.reference.internal;

import org.jspecify.annotations.NullMarked;
