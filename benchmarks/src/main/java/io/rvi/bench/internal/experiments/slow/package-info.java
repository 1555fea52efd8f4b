/** The effect of slow followers, pauses and a partitioned link. */
@NullMarked
package io.rvi.bench.internal.experiments.slow;

import org.jspecify.annotations.NullMarked;
