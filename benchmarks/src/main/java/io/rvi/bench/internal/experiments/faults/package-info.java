/** The user's own fault schedule, injected under load and judged by the history checker. */
@NullMarked
package io.rvi.bench.internal.experiments.faults;

import org.jspecify.annotations.NullMarked;
