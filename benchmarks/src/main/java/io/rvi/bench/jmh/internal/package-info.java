/** Holds classes that are public only because JMH creates them by reflection. */
@NullMarked
package io.rvi.bench.jmh.internal;

import org.jspecify.annotations.NullMarked;
