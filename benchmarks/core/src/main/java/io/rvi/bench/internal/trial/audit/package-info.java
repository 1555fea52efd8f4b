/**
 * Runs a load, records its history, and reads the log back to check it. Start with {@code
 * CheckedLoad}.
 */
@NullMarked
package io.rvi.bench.internal.trial.audit;

import org.jspecify.annotations.NullMarked;
