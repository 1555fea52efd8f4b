/**
 * Pairs the figures of two bundles, and finds the conditions in which the bundles differ. Start
 * with {@code BundlePair}.
 */
@NullMarked
package io.rvi.bench.compare;

import org.jspecify.annotations.NullMarked;
