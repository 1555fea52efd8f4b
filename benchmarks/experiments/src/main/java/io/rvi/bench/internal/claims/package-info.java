/**
 * Judges the claims of {@code docs/reference/claims.md}. The list is frozen: bundles store these
 * verdicts, and a new experiment adds none. Start with {@code FrozenClaims}.
 */
@NullMarked
package io.rvi.bench.internal.claims;

import org.jspecify.annotations.NullMarked;
