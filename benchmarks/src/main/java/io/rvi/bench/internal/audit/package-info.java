/** Counts the acknowledged records that a trial's faults could have destroyed. */
@NullMarked
package io.rvi.bench.internal.audit;

import org.jspecify.annotations.NullMarked;
