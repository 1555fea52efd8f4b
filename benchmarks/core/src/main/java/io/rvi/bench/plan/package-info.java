/**
 * Says what a run measures: its cells, loads and steps, and what theory predicts for them. A bundle
 * stores these records. Start with {@code Plan}. {@code Rules} says how the runs of earlier
 * releases differed.
 */
@NullMarked
package io.rvi.bench.plan;

import org.jspecify.annotations.NullMarked;
