/**
 * Infers the meaning of figures and reasons in bundles that store none, from ids and wording.
 * Frozen: it describes what earlier versions wrote, so new experiments and messages need no change
 * here.
 */
@NullMarked
package io.rvi.bench.analysis.internal.stored.legacy;

import org.jspecify.annotations.NullMarked;
