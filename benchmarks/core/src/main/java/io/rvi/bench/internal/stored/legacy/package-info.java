/**
 * Infers the meaning of figures and problems from their ids and wording, for older bundles that do
 * not store it. The package describes only what earlier versions wrote, so new experiments and
 * messages need no change here. Start with {@code LegacyBases}.
 */
@NullMarked
package io.rvi.bench.internal.stored.legacy;

import org.jspecify.annotations.NullMarked;
