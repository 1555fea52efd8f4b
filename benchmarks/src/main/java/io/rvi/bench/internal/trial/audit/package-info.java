/** Runs a load whose history is recorded, and reads it back. */
@NullMarked
package io.rvi.bench.internal.trial.audit;

import org.jspecify.annotations.NullMarked;
