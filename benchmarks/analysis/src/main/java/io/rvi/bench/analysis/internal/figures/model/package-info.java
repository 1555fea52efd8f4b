/** The model of {@code rvi predict}, fitted to a bundle so that it applies to other hardware. */
@NullMarked
package io.rvi.bench.analysis.internal.figures.model;

import org.jspecify.annotations.NullMarked;
