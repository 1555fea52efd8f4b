/** What several reference backends share. Not public API. */
@NullMarked
package io.rvi.reference.internal;

import org.jspecify.annotations.NullMarked;
