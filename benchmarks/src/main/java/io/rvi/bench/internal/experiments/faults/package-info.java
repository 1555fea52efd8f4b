/** Injects a user-defined fault schedule under load, and checks the resulting history. */
@NullMarked
package io.rvi.bench.internal.experiments.faults;

import org.jspecify.annotations.NullMarked;
