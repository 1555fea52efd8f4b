/** Cluster and load helpers that several experiments share. */
@NullMarked
package io.rvi.bench.internal.trial;

import org.jspecify.annotations.NullMarked;
