/** Connects to the remote machines of topology {@code hosts}, and measures their properties. */
@NullMarked
package io.rvi.bench.lab.internal.fleet;

import org.jspecify.annotations.NullMarked;
