/** How long writes stall after each kind of failure. */
@NullMarked
package io.rvi.bench.internal.experiments.outage;

import org.jspecify.annotations.NullMarked;
