/** Reads pods, nodes and permissions through the user's kubectl. Start with {@code Pods}. */
@NullMarked
package io.rvi.bench.lab.internal.kubernetes;

import org.jspecify.annotations.NullMarked;
